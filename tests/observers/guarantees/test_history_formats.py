"""Histories as Jepsen and other tools write them, and the notes that `check` adds to a verdict."""

from __future__ import annotations

import io
import shlex
from pathlib import Path
from typing import Any

import pytest

from server.__main__ import delegate, parser
from server.observers.guarantees import run_check
from server.observers.guarantees.histories import formats
from tests.support.histories import check_file, operations_in

SAMPLES = Path(__file__).parent / "histories"
RESULTS = {
    "etcd-operations.json": (2, 'Line 1: "process" is missing.'),
    "failed-write-read.jsonl": (1, "process 1: write 7, from 1 to 2, recorded as fail\n"),
    "history-vector.edn": (0, "Linearizable. (2 operations)"),
    "history.edn": (1, "process 1: read nothing, from 300 to 400\n"),
    "history.txt": (0, "Linearizable. (2 operations)"),
    "indented-objects.json": (0, "Linearizable. (1 operation)"),
    "jepsen.log": (0, "Linearizable. (2 operations)"),
    "pair-values.jsonl": (
        0,
        "were read as [key, value]. If they're values of one register, add --pairs values",
    ),
    "put-and-get.jsonl": (0, "a: Linearizable. (1 operation)"),
    "same-process-same-ms.jsonl": (1, "although write 1 had finished before that read began"),
    "starts-at-zero.jsonl": (1, "add --initial 0\n"),
    "time-in-seconds.jsonl": (1, "process 0: write 1, from 0.1 to 0.15\n"),
}


def checked(path: Path, **flags: Any) -> tuple[int, str]:
    """Run `check` and return its exit status and output."""
    out = io.StringIO()
    return run_check(path, out, **flags), out.getvalue()


def saved(folder: Path, text: str) -> Path:
    """Write a file whose name says nothing about its format."""
    path = folder / "history"
    path.write_text(text, encoding="utf-8")
    return path


def in_turn(folder: Path, *operations: str) -> Path:
    """Write operations such as `ok write 1` in Jepsen's text format, each with a process of its own."""
    lines = []
    for process, operation in enumerate(operations):
        outcome, function, value = operation.split(" ", 2)
        lines.append(f"{process}\t:invoke\t:{function}\t{'nil' if function == 'read' else value}")
        lines.append(f"{process}\t:{outcome}\t:{function}\t{value}")
    return saved(folder, "\n".join(lines))


@pytest.mark.parametrize("name", sorted(path.name for path in SAMPLES.iterdir()))
def test_each_sample_has_its_result_however_it_was_saved(tmp_path: Path, name: str) -> None:
    """A byte order mark, UTF-16 and Windows' line ends change nothing."""
    status, output = checked(SAMPLES / name)
    assert status == RESULTS[name][0]
    assert RESULTS[name][1] in output
    for encoding in ("utf-8-sig", "utf-16"):
        (tmp_path / name).write_text((SAMPLES / name).read_text("utf-8"), encoding, newline="\r\n")
        assert checked(tmp_path / name) == (status, output)


FORMATS = {
    "records": """
        #jepsen.history.Op{:index 0, :type :invoke, :process 0, :f :write, :value [7 1]}
        #jepsen.history.Op{:process :nemesis, :type :info, :f :cut, :value [:isolated {"n1" #{"n2" "n3"}}]}
        #jepsen.history.Op{:index 2, :type :info, :process 0, :f :write, :value [7 1],
                           :exception {:via [{:type java.io.IOException, :message "a \\"b\\" ; }"}],
                                       :at #object[java.lang.Object 0x1f "x"], :when #inst "2026-01-02",
                                       :more (\\a \\) \\newline 1/3 ##Inf #"\\d+" #'a/b #:c{:d 1.5M})}}
        #jepsen.history.Op{:index 3, :type :invoke, :process 1, :f :cas, :value [7 [1 2]]}
        #jepsen.history.Op{:index 4, :type :ok, :process 1, :f :cas, :value [7 [1 2]]}""",
    "list": """; A comment, with a { in it.
        ({:type :invoke, :process 0, :f :put, :key 7, :value 1N} ; Never answered.
         #_{:type :ok, :process 0, :f :put, :key 7, :value 1}
         {:type :invoke
          :process 1 :f :compare-and-set :key 7 :value #_ 5 (1 2)}
         {:type :ok, :process 1, :f :compare-and-set, :key 7})""",
    "text": """
0\t:invoke\t:write\t[7 1]
:nemesis\t:info\t:start\t"unbalanced [
0\t:info\t:write\t:timed-out\tindeterminate: the server said "no
  Detail: and then it closed the connection
1   :invoke   :cas   [7 [1 2]]
1   :ok       :cas   [7 [1 2]]""",
    "log": """[main] INFO jepsen.core - Relative time begins now
INFO [2026-01-02 10:00:00,100] jepsen worker 0 - jepsen.util 0\t:invoke\t:write\t[7 1]
WARN [2026-01-02 10:00:00,200] jepsen worker 0 - jepsen.core Process 0 crashed
java.net.SocketTimeoutException: Read timed out
\tat jepsen.util$timeout.invoke(util.clj:10)
INFO [2026-01-02 10:00:00,250] jepsen nemesis - jepsen.util :nemesis\t:info\t:stop\tnil
2026-01-02 10:00:00,300{GMT}\tINFO\t[jepsen worker 1] jepsen.util: 1\t:invoke\t:cas\t[7 [1 2]]
2026-01-02 10:00:00,400{GMT}\tINFO\t[jepsen worker 1] jepsen.print: 1\t:ok\t:cas\t[7 [1 2]]
Everything looks good!""",
    "json": """{"Process": 0, "Type": "Invoke", "F": "SET", "Key": 7, "Value": 1},
        {":process": 1, ":type": ":invoke", ":f": "compare_and_swap", ":key": 7, ":value": [1, 2]}{
            "process": 1, "type": "ok", "f": "cas"
        }""",
}


@pytest.mark.parametrize("name", FORMATS)
def test_every_format_gives_the_same_operations(tmp_path: Path, name: str) -> None:
    """Comments, errors, the nemesis and other log messages are skipped, and no operation is."""
    operations = operations_in(saved(tmp_path, FORMATS[name]))
    assert [(each.process, each.key, each.label, each.outcome == "ok") for each in operations] == [
        ("0", "7", "write 1", False),
        ("1", "7", "cas 1→2", True),
    ]


@pytest.mark.parametrize(
    ("wrote", "read", "is_equal"),
    [
        ("#{1 2 :a}", "#{:a, 2, 1}", True),
        ("{:a 1 :b #{2 3}}", "{:b #{3 2}, :a 1}", True),
        ("[1 2 3]", "(1 2 3)", True),
        ("3N", "3.0", True),
        ('"é\\n"', '"\\u00e9\\n"', True),
        ("#{1 2 3}", "[1 2 3]", False),
        (":a", '":a"', False),
        ("[:a]", '[":a"]', False),
        ("{:a 1}", '{"a" 1}', False),
        ('#uuid "a"', '#uuid "b"', False),
        ("1", "true", False),
        ("false", "nil", False),
    ],
)
def test_edn_values_are_compared_by_content(tmp_path: Path, wrote: str, read: str, is_equal: bool) -> None:
    """Order doesn't matter in a set or a map, and values of different types differ."""
    assert check_file(in_turn(tmp_path, f"ok write {wrote}", f"ok read {read}"))[0].held is is_equal


START = "{:process 0, :type :invoke, :f :write, :value 1}\n"


@pytest.mark.parametrize(
    ("text", "says"),
    [
        (START + "{:process 0,\n :type :ok", "Line 2 isn't EDN: the { has no matching } (character 1)."),
        ("[" + START, "Line 1 isn't EDN: the [ has no matching ] (character 1)."),
        (START + "{:value [1 2}", "Line 2 isn't EDN: the [ has no matching ] (character 9)."),
        (START + "]", "Line 2 isn't EDN: unexpected ] (character 1)."),
        (START + '{:value "a}', "Line 2 isn't EDN: the string has no closing quote (character 9)."),
        (START + '{:value "\\q"}', "Line 2 isn't EDN: the string has an unknown escape"),
        (START + "{:value}", "Line 2 isn't EDN: the map has a key without a value"),
        (START + "{:f :read :f :write}", "Line 2 isn't EDN: the map has :f twice"),
        (START + "#_", "Line 2 isn't EDN: a value is missing"),
        (START + "{:value " + "[" * 5_000, "has too many nested levels."),
        (START + "; Next:\n\n{:process 1 :type :ok\n :f :append}", 'Line 4: "f" must be read, write, cas or'),
        (f"[{START.strip()} {{:type :ok}}]", 'Item 2: "process" is missing.'),
        ("; Nothing happened.\n[]", "has no operations."),
        ("0 :invoke :write 1\n0 :okay :write 1", 'Line 2: "type" must be invoke, ok, fail or info'),
        ("0 :invoke :write 1\n0 :fail :write 1\n0 :inv", "Line 3 isn't an operation"),
        ("0 :invoke :read nil\n0 :ok :read", 'Line 2: an ok read needs "value"'),
        ("0 :invoke :write x 1", "Line 1 has more than one value."),
        ("0 :invoke :cas [1 2", "Line 1: the value isn't EDN: the [ has no matching ]."),
        (FORMATS["log"] + "\n" + FORMATS["log"], "Line 10: a second test starts here."),
    ],
    ids=lambda text: text[-30:],
)
def test_a_damaged_file_is_refused_with_its_line(tmp_path: Path, text: str, says: str) -> None:
    """Nothing is judged from half a file."""
    status, output = checked(saved(tmp_path, text))
    assert (status, output.count("\n")) == (2, 1)
    assert says in output


def test_the_limit_counts_entries_and_not_lines(monkeypatch: pytest.MonkeyPatch) -> None:
    """Indenting a history doesn't make it too long."""
    monkeypatch.setattr(formats, "LINES_MAX", 2)
    assert checked(SAMPLES / "indented-objects.json")[0] == 0
    assert "the limit is 2 starts and ends of operations" in checked(SAMPLES / "history.txt")[1]


def test_a_flag_says_what_pairs_mean() -> None:
    """As values of one register, the pairs show a stale read. With the flag, there's no note."""
    for pairs, expected in (("values", 1), ("keys", 0)):
        status, output = checked(SAMPLES / "pair-values.jsonl", pairs=pairs)
        assert status == expected
        assert "Note" not in output


def test_pairs_among_other_values_are_values(tmp_path: Path) -> None:
    """A register of lists isn't split into keys just because one list has two items."""
    status, output = checked(in_turn(tmp_path, "ok write [1 2]", "ok write [1 2 3]", "ok read [1 2]"))
    assert status == 1
    assert "were read as values of one register, because the write at line 3 has no key" in output


def test_a_key_can_be_a_pair(tmp_path: Path) -> None:
    """With `--pairs keys`, the first half of a cas is its key, whatever it looks like."""
    path = in_turn(
        tmp_path, "ok write [[:a 1] 5]", "ok cas [[:a 1] [5 6]]", "fail read nil", "ok read [[:a 1] 6]"
    )
    assert [(each.key, each.held) for each in check_file(path, pairs="keys")] == [("[:a, 1]", True)]


@pytest.mark.parametrize("value", ["0", '"a b"', ":empty", "#{}", "{:a [1]}"])
def test_the_suggested_initial_value_works(tmp_path: Path, value: str) -> None:
    """The hint can be pasted into a shell."""
    path = in_turn(tmp_path, f"ok cas [{value} 1]", "ok read 1")
    flag, initial = shlex.split(checked(path)[1].rpartition(" add ")[2])
    assert (flag, checked(path, initial=initial)[0]) == ("--initial", 0)


@pytest.mark.parametrize(
    "operations",
    [
        ("ok write 1", "ok read 9"),
        ("ok write 1", "ok read 7", "fail write 7"),
        ("ok write 1", "ok write 2", "fail cas [3 1]", "ok read 1"),
    ],
)
def test_a_hint_that_would_not_help_is_left_out(tmp_path: Path, operations: tuple[str, ...]) -> None:
    """Neither an initial value nor a failed write explains these reads."""
    status, output = checked(in_turn(tmp_path, *operations))
    assert status == 1
    assert "Note" not in output


def test_notes_go_to_standard_error(capsys: pytest.CaptureFixture[str]) -> None:
    """A program that reads the verdicts doesn't see the notes."""
    assert run_check(SAMPLES / "failed-write-read.jsonl") == 1
    printed = capsys.readouterr()
    assert printed.out.endswith("1 key: 0 linearizable, 1 not\n")
    assert printed.err.endswith("If its outcome is unknown, as after a timeout, record it as info.\n")


def test_the_command_line_passes_pairs_on() -> None:
    """`--pairs values` uncovers the stale read."""
    flags = parser().parse_args(["check", str(SAMPLES / "pair-values.jsonl"), "--pairs", "values"])
    assert delegate(flags) == 1
