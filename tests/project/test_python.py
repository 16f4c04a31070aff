"""The Python API does what docs/python.md says, and has no name that the page leaves out."""

from __future__ import annotations

import doctest
import inspect
import json
import re
import subprocess
import sys
from collections.abc import Callable
from functools import reduce
from html import unescape
from pathlib import Path
from typing import Any

import pytest

import server
from server import Cluster, CommandRefused, ExpectationFailed, SweepInterrupted, sweep
from server.hosts import scripting
from server.runs.run.outcome import outcome_of
from server.runs.run.run import Run
from server.runs.run.run_files import load_scenario
from tests.released.corpus import NEWEST, PYTHON_PAGE
from tests.support.serving import ROOT

PAGE = (ROOT / "docs/python.md").read_text("utf-8")
FAILOVER = ["write x 1", "wait until last_write.acked", "kill leader", "wait 10s", "write y 2", "wait 3s"]


@pytest.mark.parametrize("page", [PAGE, NEWEST.text(PYTHON_PAGE)], ids=["today", "last release"])
def test_the_examples_print_what_the_page_shows(
    page: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """`…` stands for any text."""
    monkeypatch.chdir(tmp_path)
    blocks = re.findall(r"```pycon\n(.*?)```", page, re.DOTALL)
    text = "\n".join(blocks)
    text = text.replace("…", doctest.ELLIPSIS_MARKER)
    examples = doctest.DocTestParser().get_doctest(text, {}, "python.md", None, 0)
    result = doctest.DocTestRunner(optionflags=doctest.ELLIPSIS | doctest.NORMALIZE_WHITESPACE).run(examples)
    assert (result.failed, result.attempted > 10) == (0, True)


def listed_in(page: str) -> dict[str, str]:
    """Return the parameters of each name in a page's reference."""
    return dict(re.findall(r"(?m)^\| `([\w.]+)(?:\((.*?)\))?` \|", page))


def test_the_page_lists_exactly_the_public_names_and_those_of_the_last_release() -> None:
    listed, public = listed_in(PAGE), list(server.__all__)
    for name in server.__all__:
        if inspect.isclass(value := getattr(server, name)):
            public += [f"{name}.{each}" for each in vars(value) if not each.startswith("_")]
    assert sorted(listed) == sorted(public)
    assert listed_in(NEWEST.text(PYTHON_PAGE)).keys() <= listed.keys()
    for name, parameters in listed.items():
        if parameters:
            found = inspect.signature(reduce(getattr, name.split("."), server)).parameters.values()
            bare = [each.replace(annotation=each.empty) for each in found if each.name != "self"]
            assert str(inspect.Signature(bare)).replace("'", '"') == f"({parameters})"


@pytest.mark.slow
def test_it_needs_no_web_server() -> None:
    program = """
import sys, server
assert "server.simulator.cluster" not in sys.modules
server.Cluster().do("write x 1", "wait 1s")._repr_html_()
print(*{"eventlet", "flask", "socketio", "server.hosts.web"} & set(sys.modules))
"""
    done = subprocess.run([sys.executable, "-c", program], cwd=ROOT, capture_output=True, encoding="utf-8")
    assert (done.stderr, done.stdout.strip()) == ("", "")


@pytest.mark.parametrize("system", ["textbook", "postgresql", "kafka"])
def test_commands_one_by_one_give_the_run_of_the_saved_file(system: str, tmp_path: Path) -> None:
    script = ["load writes 5/s", "wait 1s", "wait until acknowledged > 6", "kill leader", "wait 12s"]
    cluster = Cluster(system, seed=5)
    for line in script:
        cluster.do(line).verdicts()
    cluster.save(tmp_path / "run.yaml")
    run = Run(scenario=load_scenario(tmp_path / "run.yaml"))
    run.play_script()
    assert cluster.story().count("\n") + 1 == sum(bool(step["text"]) for step in run.take_steps())
    assert cluster.story() == Cluster(system, seed=5).do(script).story()
    assert cluster.ask("acknowledged") == run.evaluate("acknowledged") > 6
    assert cluster.outcome() == outcome_of(run)


@pytest.mark.parametrize(
    ("last", "says"),
    [
        (["kill leeder"], "Did you mean leader?"),
        (["restart B"], "B is not dead"),
        (["expect lost == 5"], "This condition failed: lost == 5."),
        (["expect ever(leaders == 3)"], "This condition failed"),
        (["wait until leader == I within 1s", "restart B"], "This condition failed: wait until leader == I"),
        ([5], "a command must be text"),
    ],
)
def test_a_refused_call_changes_nothing(last: list[Any], says: str) -> None:
    cluster = Cluster().do(FAILOVER[:2])
    with pytest.raises(CommandRefused, match=re.escape(says)):
        cluster.do("write z 9", "wait 2s", last)
    assert cluster.do(FAILOVER[2:]).story() == Cluster().do(FAILOVER).story()


def test_ever_looks_back_to_the_start_and_times_are_in_milliseconds() -> None:
    cluster = Cluster().do("kill leader", "wait 10s")
    assert [cluster.ask(each) for each in ("leaders", "ever(leaders == 0)", "time")] == [1, True, 10_000]
    assert cluster.do("expect ever(leaders == 0)").ask("always(leaders == 1)") is False


def test_settings_are_keywords() -> None:
    cluster = Cluster("kafka", min_insync_replicas=2, client_latency="7ms", outstanding=None)
    given = {"min.insync.replicas": "2", "client-latency": "7ms", "outstanding": "none"}
    assert cluster.outcome()["settings"] == given


@pytest.mark.parametrize(
    ("mistake", "says"),
    [
        (lambda: Cluster(replicaton="async"), "There is no setting called 'replicaton'. Did you mean"),
        (lambda: Cluster(nodes=99), "'99' is out of range. nodes goes from 1 to 9."),
        (lambda: Cluster("oracle"), "system: there's no system 'oracle'. Systems: textbook"),
        (lambda: Cluster("kafka").do("set replica.lag.time.max.ms 900"), "Kafka can't change replica.lag"),
        (lambda: Cluster().ask("leeder"), "There is no fact called 'leeder'."),
        (lambda: Cluster().save("run.png"), "Can't tell what run.png should be."),
        (lambda: sweep("wait 1s", vary={"nodes": 3}), "vary: nodes needs a list of values."),
        (lambda: sweep("kill D", vary={"nodes": [5, 3]}), "with nodes 3, seed 1: script, entry 1 ('kill D')"),
    ],
)
def test_a_mistake_gets_a_sentence(mistake: Callable[[], object], says: str) -> None:
    with pytest.raises(CommandRefused, match=f"^{re.escape(says)}") as refusal:
        mistake()
    assert refusal.type is CommandRefused


def test_a_sweep_has_a_row_for_each_run() -> None:
    script = "load writes ${rate}/s\nwait 2s\nexpect acknowledged > 0"
    vary = {"client_latency": ("1ms", "2s"), "rate": range(5, 6)}
    rows = sweep(script, vary=vary, seeds=2, seed=7, measure="lost_writes", latency="1ms")
    assert rows == [
        {"client_latency": latency, "rate": 5, "seed": seed, "lost_writes": 0, "held": latency == "1ms"}
        for latency in ("1ms", "2s")
        for seed in (7, 8)
    ]


@pytest.mark.parametrize(
    ("line", "values"),
    [
        ("expect lost == 1", "lost is 0."),
        ("expect (lost + acknowledged) * 2 == lost", "lost is 0. acknowledged is 1."),
        ("expect last_write.acked and leader in (B, C)", "last_write.acked is true. leader is A."),
        ("expect store(B).x == store(B).y", 'store(B).x is "a b". store(B).y is none.'),
        ("expect count(nodes.where(role == leader)) > 1", "count(nodes.where(role == leader)) is 1."),
        ("expect always(not (time > 1s or lost > 0))", "always(not (time > 1s or lost > 0)) is false."),
        ("wait until time > 9s within 500ms", "time is 5.5s."),
    ],
)
def test_a_failed_condition_gives_the_actual_values(line: str, values: str) -> None:
    with pytest.raises(ExpectationFailed) as failure:
        Cluster().do('write x "a b"', "wait 5s", line)
    assert str(failure.value) == f"This condition failed: {line.removeprefix('expect ')}. {values}"


def test_a_verdict_as_a_condition_warns_at_the_caller_s_line() -> None:
    verdict = Cluster().do("kill leader", "wait 1s").verdicts()["available"]
    with pytest.warns(UserWarning, match=r"Use \.held") as warned:
        assert verdict
    assert (verdict.held, warned[0].filename) == (False, __file__)


def test_a_sweep_over_seeds_alone_measures_what_ask_answers() -> None:
    script, asked = ["kill leader", "wait 10s"], ["leader == B", "time", "term", "ever(leaders == 0)"]
    assert sweep(script, seeds=3, measure=asked) == [
        {"seed": seed, **{each: Cluster(seed=seed).do(script).ask(each) for each in asked}}
        for seed in (1, 2, 3)
    ]


def test_a_sweep_shows_progress_and_keeps_its_rows_after_ctrl_c(
    monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    script, play = ["write x 1", "wait until last_write.acked"], scripting.play_one
    monkeypatch.setattr(sys.stderr, "isatty", lambda: True)
    whole = sweep(script, vary={"nodes": [2, 3]}, seeds=2, progress=False)
    assert capsys.readouterr().err == ""

    def play_until_the_last(scenario: Any, metrics: Any) -> Any:
        if (scenario.seed, scenario.settings["nodes"]) == (2, 3):
            raise KeyboardInterrupt
        return play(scenario, metrics)

    monkeypatch.setattr(scripting, "play_one", play_until_the_last)
    with pytest.raises(SweepInterrupted) as interrupt:
        sweep(script, vary={"nodes": [2, 3]}, seeds=2)
    assert interrupt.value.rows == whole[:3]
    assert re.findall(r"(\d) of 4 runs", capsys.readouterr().err) == list("0123")


def data_of(page: str) -> dict[str, Any]:
    (text,) = re.findall(r'<script type="application/json" id="replay">(.*?)</script>', page)
    return dict(json.loads(text))


def test_a_person_s_text_stays_text_in_a_notebook() -> None:
    cluster = Cluster(title='"><img src=x>').do('write "</script><b>" "</iframe>&lt;"', "wait 2s")
    (source,) = re.findall(
        r'^<iframe sandbox="allow-scripts"[^<>]* srcdoc="([^"<>]*)"></iframe>$', cluster._repr_html_()
    )
    page = unescape(source)
    assert "<img src=x" not in page
    assert "</script><b>" not in page
    assert "</iframe>&lt;" in data_of(page)["ledger"][0]["label"]


def test_a_page_has_the_end_of_a_long_run(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    cluster = Cluster().do("load writes 20/s", "wait 10s")
    cluster.save(tmp_path / "whole.html")
    monkeypatch.setattr(scripting, "PAGE_EVENTS", 1_000)
    cluster.save(tmp_path / "end.html")
    whole, end = ((tmp_path / name).read_text("utf-8") for name in ("whole.html", "end.html"))
    steps, last = data_of(whole)["steps"], data_of(end)["steps"]
    assert steps[0]["sequence"] == 0 < last[0]["sequence"]
    assert last == steps[-len(last) :]
    assert data_of(end)["state"]["nodes"]["A"]["replicas"][0]["commit_index"] > 0
    assert ["earlier events didn’t fit" in each for each in (whole, end)] == [False, True]
