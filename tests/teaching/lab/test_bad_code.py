"""Whatever a learner's code does, they get a sentence and their own line, and never a fault of ours."""

from __future__ import annotations

import json
from dataclasses import replace
from textwrap import indent
from typing import Any

import pytest

from server.teaching.lab.stages import STAGES
from server.teaching.lab.verdicts import LabCheck
from tests.support.lab_solutions import ORDINARY_PYTHON

BRIEF = replace(STAGES[0], runs=1)
HERE = "  # here"


def verdict(source: str) -> dict[str, Any]:
    *_, last = LabCheck(source, [BRIEF])
    found: dict[str, Any] = json.loads(json.dumps(last, allow_nan=False))
    return found


def marked_line(source: str) -> int | None:
    return next((number for number, line in enumerate(source.split("\n"), 1) if line.endswith(HERE)), None)


def writing(body: str) -> str:
    """Return our first solution, with more lines at the start of `on_write`."""
    head = "    def on_write(self, request):\n"
    return BRIEF.solution.replace(head, head + indent(body, " " * 8) + "\n")


UNLOADABLE = {
    "class Replica(Node)\n  pass".replace("\n", HERE + "\n"): "Python can't read this: expected ':'.",
    f"class Replica(Node):\n    x = 1\n      y = 2{HERE}": "unexpected indent",
    "": "class Replica(Node):",
    "class Replica: pass": "class Replica(Node):",
    "Replica = 3": "class Replica(Node):",
    "x = 1\0": "Python can't read this",
    "x = " + "(" * 5_000: "Python can't read this",
    "x = " + "1+" * 20_000 + "1": "nested too deeply",
    "#" * 100_000: "too large",
    f"import numpy_for_replicas{HERE}": "No module named",
    f"x = 1\nwhile True: pass{HERE}": "The file seems to loop forever",
    f"name = input(){HERE}": "keyboard",
    f"from server.observers.guarantees import Judges{HERE}": "can't import the simulator",
}


@pytest.mark.parametrize(("source", "says"), UNLOADABLE.items(), ids=range(len(UNLOADABLE)))
def test_a_file_that_cannot_be_loaded(source: str, says: str) -> None:
    found = verdict(source)
    assert (found["outcome"], found["story"]) == ("unloadable", None)
    assert says in found["says"]
    assert marked_line(source) in (found["line"], None)


IN_A_HANDLER = {
    f"1 / 0{HERE}": "on_write raised ZeroDivisionError: division by zero.",
    f"def helper():\n    return self.nothing{HERE}\nhelper()": "'Replica' object has no attribute 'nothing'",
    f"import json\njson.loads('x'){HERE}": "JSONDecodeError",
    f"raise SystemExit(0){HERE}": "tries to exit Python",
    f"raise GeneratorExit{HERE}": "raised GeneratorExit.",
    f"class Odd(Exception):\n    __str__ = None\nraise Odd{HERE}": "raised Odd.",
    f"raise ValueError('\\ud800' + 'x' * 10**6){HERE}": "ValueError: ?xx",
    f"while True:{HERE}\n    pass": "seems to loop forever",
    f"while True:{HERE}\n    for name in self.others: str(name)": "seems to loop forever",
    f"while True:{HERE}\n    try:\n        1 / 0\n    except: pass": "seems to loop forever",
    f"try:\n    while True: pass{HERE}\nexcept: pass": "seems to loop forever",
    f"import itertools\nsum(1 for _ in itertools.count()){HERE}": "seems to loop forever",
    f"self.on_write(request){HERE}": "keeps calling itself",
    f"while True: self.send('B', 'append'){HERE}": "floods the network",
    f"while True: print('x' * 10_000){HERE}": "prints more than 200 times",
    f"self.log += [Entry(1)] * 1_000_000{HERE}": "grown past 1,000 entries",
    f"self.log.append((1, 'x', '1')){HERE}": "can only hold entries, but it has (1, 'x', '1')",
    f"self.log.append(request){HERE}": "it has <write x=1>",
    f"self.log.append(Entry(request.key, request.value)){HERE}": "The order is Entry(epoch, key, value)",
    f"self.log.append(Entry(1, request)){HERE}": "key must be a text",
    f"self.log.append(Entry(1, 'x', [])){HERE}": "value must be a text",
    f"self.log = (){HERE}\nreturn": "self.log must be a list",
    f"self.epoch = '2'{HERE}\nreturn": "self.epoch must be a whole number",
    f"del self.log\nreturn{HERE}": "no attribute 'log'",
    f"input('Go on?'){HERE}": "a node has none",
    f"breakpoint(){HERE}": "a node has none",
    f"import random\nrandom.random(){HERE}": "random.random() makes runs differ",
    f"from random import Random\nRandom(){HERE}": "random.Random() makes runs differ",
    f"from time import sleep\nsleep(100){HERE}": "time.sleep() reads the real clock",
    f"import datetime\ndatetime.datetime.now(){HERE}": "datetime.datetime.now() reads the real clock",
    f"self.send('D', 'append'){HERE}": "to 'B' or to 'C', not to 'D'",
    f"self.send(self.others, 'append'){HERE}": "not to ['B', 'C']",
    f"self.send('B', 'write'){HERE}": "we call on_write",
    f"self.send('B', 'two words'){HERE}": "must be a word",
    f"self.send('B', 'append', self.log){HERE}": "self.send() takes 3 positional arguments",
    f"self.send('B', 'hello', n=1){HERE}": "Add: def on_hello(self, sender, n):",
    f"self.send('B', 'append', it=request){HERE}": "Send its key and value instead",
    f"self.send('B', 'append', it=self){HERE}": "Send its data as a list or a dict instead",
    f"self.send('B', 'append', it=range(3)){HERE}": "whose type is range",
    f"self.send('B', 'append', it=10**5000){HERE}": "as long as",
    f"loop = []\nloop.append(loop)\nself.send('B', 'append', it=loop){HERE}": "nested 20 deep",
    f"self.send('B', 'append', it=[Entry(1)] * 9){HERE}": "can hold 8 entries, and this one has 9",
    f"self.ok(1){HERE}": "needs the request",
}


@pytest.mark.parametrize(("body", "says"), IN_A_HANDLER.items(), ids=range(len(IN_A_HANDLER)))
def test_a_mistake_in_a_handler(body: str, says: str) -> None:
    source = writing(body)
    found = verdict(source)
    assert says in found["says"]
    assert (found["outcome"], found["promise"], found["line"]) == ("failed", "code", marked_line(source))
    assert (
        found["story"]["steps"][-1]["text"] == found["story"]["calls"][-1]["problem"]["says"] == found["says"]
    )


ELSEWHERE = {
    "def __init__(self, name):\n    pass": "Replica() raised TypeError",
    f"def on_start(self):\n    self.is_leader = True{HERE}": "only the controller can make a leader",
    f"def on_append(self, index, entry):{HERE}\n    pass": "multiple values for argument 'index'",
    f"def on_write(self, request):{HERE}\n    yield": "can't use yield or async",
    f"async def on_write(self, request):{HERE}\n    pass": "can't use yield or async",
    f"def on_tick(self, sender=None):\n    for each in self.others * 2: self.send(each, 'echo'){HERE}\n"
    "on_echo = on_tick": "flood the network",
    "def on_tick(self):\n    for _ in range(40_000): pass": "can't keep up",
}


@pytest.mark.parametrize(("methods", "says"), ELSEWHERE.items(), ids=range(len(ELSEWHERE)))
def test_a_mistake_in_the_class(methods: str, says: str) -> None:
    source = BRIEF.solution + indent(methods, " " * 4)
    found = verdict(source)
    assert says in found["says"]
    assert found["promise"] == "code"
    assert marked_line(source) in (found["line"], None)


def test_runs_that_differ_get_no_verdict() -> None:
    source = writing(f"import os\nself.send('B', 'append', index=os.urandom(8).hex(), entry=None){HERE}")
    found = verdict(source)
    assert "did something else" in found["says"]
    assert found["line"] == marked_line(source)


HARMLESS = (
    "import random, time\nrandom.Random(7).random()",
    "from server.lab import Entry as E, Node\nimport server.lab\nassert isinstance(self, server.lab.Node)",
    "print(self, request, self.log, sep='|', end='', flush=True)",
    "self.name, self._node, self._outbox, self.machine, self.harness = 'Z', None, None, None, None",
    "self.ok(request, object()); self.ok(request)",
    "assert not hasattr(Node, 'seen') or self.log\nNode.seen = True",
    "self.odd = type('Odd', (), {'__repr__': lambda self: 1 / 0})(); self.huge = 10**5000",
)


@pytest.mark.parametrize("body", HARMLESS, ids=range(len(HARMLESS)))
def test_odd_code_may_be_right(body: str) -> None:
    assert verdict(writing(body))["outcome"] == "passed"


def test_nodes_share_nothing() -> None:
    """A global or a class attribute can't stand in for a message."""
    source = """
shared = []
class Replica(Node):
    def on_write(self, request):
        self.log.append(Entry(1, request.key, request.value))
        shared[:] = Node.copy = Replica.copy = self.log
        self.ok(request)
    def on_tick(self):
        self.log = self.log or list(shared or getattr(self, "copy", []))
"""
    assert verdict(source)["says"].startswith("B never gets x=1")


def test_a_message_is_a_copy_for_each_delivery() -> None:
    source = writing("box = [1]\nself.send('B', 'box', box=box)\nbox.append(2)")
    assert verdict(source + "    def on_box(self, sender, box): assert box.pop() == 1")["outcome"] == "passed"


def test_ordinary_python_passes() -> None:
    found = verdict(ORDINARY_PYTHON)
    assert found["outcome"] == "passed", (found["says"], found["line"])


def test_a_step_shows_a_change_wherever_it_is() -> None:
    body = "self.long[0] = 1; seen.add(2); Replica.total += 3; self.box.inner = [[[[self.box]]]]; 1 / 0"
    source = (
        writing(f"import sys; sys.stderr.write('a'); print('b')\n{body}")
        + """
    total = 0
    def on_lead(self): self.long, self.box = [0] * 20, Box()
class Box:
    __slots__ = ("inner",)
    def __repr__(self): return "hidden"
seen = set()
"""
    )
    call = verdict(source)["story"]["calls"][-1]
    changed = {each["name"]: each["after"] for each in call["changes"]}
    assert changed == {
        "self.long": str([1] + [0] * 19), "self.box": "Box(inner=[[[[…]]]])", "Replica.total": "3",
        "seen": "{2}",
    }  # fmt: skip
    assert (changed | {"self.epoch": "1"}).items() < call["state"].items()
    assert call["prints"] == ["ab"]
