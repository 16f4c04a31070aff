"""Every challenge can be solved with what's on its page, and what it forbids is locked."""

from __future__ import annotations

import re
from collections.abc import Callable

import pytest
from playwright.sync_api import Page, expect

from server.teaching.rooms.catalogue import ours
from tests.browser.conftest import MakeContext
from tests.support.browser.learner import LONG_MS, lesson_tool
from tests.support.browser.visitor import WHOLE, Visitor, hurry, until

LOCKED = "Locked: solve this one without it."


def one_way(source: str, target: str) -> str:
    """Return the menu item that cuts one direction of a link."""
    return f"Cut only {source} → {target}"


class Player(Visitor):
    """A visitor who never types a command. Playback is paused while they choose."""

    def begin(self, challenge: str) -> None:
        """Open a challenge, and pause it."""
        self.page.goto(f"/challenges/{challenge}")
        expect(self.page.locator(".tally")).to_have_text(re.compile(r"of \d done"))
        self.hold()

    def choose(self, target: str, action: str) -> None:
        """Choose an action from the menu of a node, such as `A`, or of a wire, such as `A-C`."""
        counted = self.page.locator("#count-commands").inner_text()
        self.page.locator(f'#diagram [role=button][data-id="{target}"]:visible').first.press("Enter")
        self.pick(action)
        expect(self.page.locator("#count-commands")).not_to_have_text(counted)

    def pass_time(self, seconds: float, speed: str = "5") -> None:
        """Play the run for at least this long."""
        end = self.now() + seconds
        hurry(self.page, speed)
        self.play()
        until(self.page, lambda: self.now() >= end)
        self.hold()

    def now(self) -> float:
        """Return the time on the playback bar, in seconds."""
        return float((self.page.locator("#time").text_content() or "").split()[0])

    def ask(self, verb: str, answer: str, node: str = "") -> None:
        """Write or read, and play until the client has its answer."""
        if node:
            self.options(verb).get_by_label("Read from").select_option(node)
            self.press("Read")
        else:
            self.do(verb)
        hurry(self.page, "1")
        self.play()
        expect(self.client("1")).to_contain_text(answer)
        self.hold()

    def set_load(self, **lists: str) -> None:
        """Choose values in the drawer's section about load, each by the setting's name."""
        self.settings().locator("#load-more summary").click()
        for name, value in lists.items():
            self.page.locator(f'#load-more [data-commands^="set {name} "] select').select_option(value)


def backwards(player: Player) -> None:
    player.choose("C", "Isolate")
    player.ask("write", "x=1 OK")
    player.ask("read", "x is 1", "A")
    player.ask("read", "then nothing", "C")


def nobody_said_ok(player: Player) -> None:
    player.do("write")
    player.step_until(player.cell("B", "x=1").count)
    player.do("kill")


def no_crash(player: Player) -> None:
    player.ask("write", "x=1 OK")
    player.ask("read", "x: nothing", "B")


def by_hand(player: Player) -> None:
    player.choose("A-C", one_way("A", "C"))
    player.pass_time(4)
    player.choose("C", "Promote")


def exactly_one(player: Player) -> None:
    player.press("Choose the sides")
    sides = player.page.get_by_role("dialog", name="Choose the sides")
    for node in "AB":
        sides.get_by_role("button", name=node, exact=True).click()
    sides.get_by_role("combobox").first.select_option(label="only A, B")
    player.press("Split")
    player.do("write")


def split_vote(player: Player) -> None:
    player.do("kill")
    for node in "BCD":
        player.choose(node, "Pause")
    player.pass_time(8)
    player.do("more")
    player.pick("Resume")
    player.page.get_by_role("menuitem", name="Resume all").click()
    expect(player.verb("more")).to_be_hidden()


def mute_followers(player: Player) -> None:
    for node in "BC":
        player.choose(f"A-{node}", one_way(node, "A"))
    player.do("write")


def quorum_keeps(player: Player) -> None:
    player.ask("write", "x=1 OK")
    player.do("kill")
    hurry(player.page)
    player.play()
    player.page.locator("#claim").click()
    player.page.locator("[data-option=overlap] label").click()
    player.press("Check")


def read_to_death(player: Player) -> None:
    player.set_load(queue="none", outstanding="none")
    player.page.locator("#load-more .reads input").fill("5")


def two_machines(player: Player) -> None:
    for node in "BC":
        player.choose(node, "Kill")


def crowded_leader(player: Player) -> None:
    for shard, node in ("1B", "2C"):
        player.page.get_by_role("button", name=re.compile(f"^Shard {shard}")).press("Enter")
        player.choose(node, "Switch over")
        player.press("← All shards")


def stranded_writes(player: Player) -> None:
    for key, value in ("x2", "w1"):
        form = player.options("write")
        form.locator("#key").fill(key)
        form.locator("#value").fill(value)
        form.locator("#value").press("Enter")
        expect(form).to_be_hidden()


SOLUTIONS: dict[str, Callable[[Player], None]] = {
    "two-leaders": lambda player: player.choose("A", "Isolate"),
    "one-follower": lambda player: player.choose("C", "Kill"),
    "backwards": backwards,
    "nobody-said-ok": nobody_said_ok,
    "no-crash": no_crash,
    "by-hand": by_hand,
    "exactly-one": exactly_one,
    "split-vote": split_vote,
    "mute-followers": mute_followers,
    "quorum-keeps": quorum_keeps,
    "retry-storm": lambda player: player.set_load(queue="5"),
    "read-to-death": read_to_death,
    "two-machines": two_machines,
    "crowded-leader": crowded_leader,
    "stranded-writes": stranded_writes,
}


def win(player: Player, challenge: str) -> None:
    """Solve a challenge, and check that its whole explanation comes into view."""
    SOLUTIONS[challenge](player)
    if not player.page.locator(".explain").is_visible():
        hurry(player.page)
        player.play()
    expect(player.page.locator(".explain")).to_be_in_viewport(ratio=0.99, timeout=LONG_MS)
    assert all(answer["ok"] for answer in player.wire.answers)


@pytest.mark.parametrize("challenge", ours().library.of_kind("challenge"))
def test_a_challenge_is_solved_without_typing(make_context: MakeContext, challenge: str) -> None:
    player = Player(make_context(viewport={"width": 1366, "height": 768}).new_page())
    player.begin(challenge)
    win(player, challenge)


def test_a_phone_shows_the_goal_the_picture_and_the_verbs_together(make_context: MakeContext) -> None:
    page = make_context(viewport={"width": 390, "height": 844}, has_touch=True).new_page()
    player = Player(page)
    player.begin("one-follower")
    for part in (".todo", "#counts", "#diagram", "#verbs", "#play"):
        expect(page.locator(part)).to_be_in_viewport(ratio=WHOLE)
    win(player, "one-follower")
    player.press("Restore the scene")
    expect(page.locator("#verbs")).to_be_in_viewport(ratio=WHOLE)
    expect(page.locator(".todo")).to_be_in_viewport(ratio=WHOLE)


def test_what_a_challenge_forbids_is_locked_and_says_why(page: Page) -> None:
    """Nothing is sent, so nothing is refused. Exploring freely lifts every lock."""
    player = Player(page)
    player.begin("read-to-death")
    player.set_load()
    capacity = page.get_by_label("capacity of a node")
    expect(capacity).to_be_disabled()
    for control in (
        player.radio("Replication", "Sync"),
        player.verb("kill"),
        page.locator("#switches summary"),
    ):
        control.click(force=True)
        expect(page.locator("#reason")).to_have_text(LOCKED)
    expect(player.radio("Replication", "Async")).to_be_checked()
    expect(player.radio("Traffic", "Busy")).to_be_disabled()
    expect(player.radio("Traffic", "Off")).to_be_enabled()
    page.locator('#diagram .grip[data-id="B"]').press("Enter")
    kill = page.get_by_role("menuitem", name="Kill")
    expect(kill).to_be_disabled()
    expect(kill).to_have_attribute("data-locked", "")
    page.keyboard.press("Escape")
    lesson_tool(player.page, "Explore freely").click()
    expect(page.locator("[data-locked]")).to_have_count(0)
    expect(capacity).to_be_enabled()
    assert player.wire.answers_to("press") == []
