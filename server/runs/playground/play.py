"""The playground's runs. They add what the card shows to the visible state, so it follows every replay."""

from __future__ import annotations

from collections.abc import Callable
from contextlib import suppress
from typing import TYPE_CHECKING, NamedTuple

from server.observers.captions.cues import cue_at
from server.observers.guarantees import Finding
from server.observers.language import Expect, parse
from server.observers.mechanisms.context import Context
from server.observers.narration.client_names import YOU, fits_roles
from server.observers.schema.playground import RecipeState
from server.observers.schema.traffic import GuideState, OfferState
from server.observers.view.document import Patch
from server.observers.view.lookups import demand_of
from server.observers.view.remedies import offer, promotion
from server.runs.playground.notices import has_write_traffic, notice
from server.runs.playground.recipes import TRY_LINE, VARIANTS, VERBS, RecipeStep, Variant, condition
from server.runs.playground.results import WATCHED, Results
from server.runs.playground.rules import PlaygroundDemand
from server.runs.run.calm import SETTLING_EVENTS_MAX
from server.runs.run.frames import ScriptFrame
from server.runs.run.run import Run
from server.runs.run.scenario import Scenario
from server.runs.run.start import Start
from server.simulator.cluster import events
from server.simulator.cluster.commands import Command, CommandRefused, Cut, Kill, Partition, Pause, ShutDown

if TYPE_CHECKING:
    from server.runs.playground.cures import Cure

PATIENCE_US = 30_000_000
"""How long a step of a recipe may take, once its button has been pressed."""
DETOURS = (Kill, Pause, ShutDown, Partition, Cut)
"""The faults that end a recipe unless it asks for them. Otherwise, time would wait, and hide their effect."""
MISSED = "That didn't go as planned: the cluster is no longer set up for the next step."


class UnsentOk(NamedTuple):
    """A write that has its OK, while its copies are still at the leader."""

    noun: str
    node: str


class PlaygroundRun(Run):
    """A run with the result that its card shows."""

    _added_to: frozenset[type[events.Event]] | None = frozenset(WATCHED)
    _explains_jargon = True
    _demand_class = PlaygroundDemand
    demand: PlaygroundDemand

    def __init__(
        self, scenario: Scenario, scenario_id: str | None = None, client_names: dict[str, str] | None = None
    ) -> None:
        self._client_names = client_names
        self.card = Results(
            self, is_scripted=any(isinstance(line.action, Expect) for line in scenario.script)
        )
        self.cures: dict[int, Cure] = {}
        """The outcome of replaying each result under other settings."""
        self.own_write: int | None = None
        """The newest write that a person gave, until they give a command after its end."""
        super().__init__(scenario=scenario, scenario_id=scenario_id)

    @property
    def recipe_id(self) -> str | None:
        """The recipe that the run follows."""
        return self.demand.recipe_id

    def next_step(self) -> GuideState | None:
        """Return the present sentence of any recipe and, once it can be pressed, its button."""
        demand = demand_of(self.state)
        return demand["guide"] if demand else None

    def command(self, text: str) -> None:
        """Carry out a person's command. Those of a script or of traffic don't come this way."""
        if text.startswith(TRY_LINE) and self.feed is None:
            self.demand.follow(text.removeprefix(TRY_LINE))
            return
        number = self.simulation.operation_count + 1
        super().command(text)
        earlier, new = (self.state["operations"].get(str(each)) for each in (self.own_write, number))
        if new and new["kind"] != "read" and not new["background"]:
            self.own_write = number
        elif earlier and earlier["outcome"] != "pending":
            self.own_write = None

    def unsent_ok_at(self, now_us: int) -> UnsentOk | None:
        """Return the person's write, if it got its OK at this instant and its copies are about to leave."""
        shown = self.state["operations"].get(str(self.own_write))
        if shown is None or shown["returned_us"] != now_us or shown["outcome"] != "ok":
            return None
        if (cue := cue_at(self.moment, now_us)) and cue["from_us"] < now_us:
            return None  # Something else is being told, and would be told again after the hold.
        account, write = self.account, self.account.operations[shown["id"]]
        node = account.unsent_at(write)
        if node is None or account.state(node) != "up" or self._wants_other_press():
            return None
        if all(account.rules.trouble(node, each, write.shard) for each in account.lacking(write)):
            return None
        return UnsentOk(write.noun, node)

    def _wants_other_press(self) -> bool:
        """Return whether an item of *Try this* is being followed, and its next step isn't a crash."""
        return self.recipe_id is not None

    @property
    def is_own_write_stuck(self) -> bool:
        """True if the card says that the person's write hangs, and it has come as far as it can."""
        shown = self.card.shown
        if shown is None or shown.kind != "waiting" or self.own_write is None:
            return False
        write, clients = self.account.operations.get(self.own_write), self.state["clients"].values()
        # A double click sends the same write twice, and the card stays with the first.
        if write is None or write.outcome != "pending" or write.noun != shown.operations[-1].noun:
            return False
        if any(each["load"]["write"] or each["load"]["read"] for each in clients) or not self.script.is_done:
            return False
        if (
            self.account.last_operation != write.operation
            and self.account.last_operation in self.account.asked
        ):
            return False  # A later read gets its answer first.
        wait = self.account.awaited(write)
        if wait is not None and len(wait.silent) < len(wait.missing):
            return False
        return not any(each["kind"] == "reply" and each["count"] for each in self.state["messages"].values())

    def _first_names(self) -> dict[str, str]:
        if self._client_names is not None:
            return dict(self._client_names)
        roles = self.system.client_roles
        can_have_roles = self.simulation.settings.clients == len(roles) and not self.card.is_scripted
        if can_have_roles and all(fits_roles(line.action) for line in self.scenario.script):
            return roles
        return super()._first_names()

    def _additions(self, event: events.Event, findings: list[Finding]) -> list[Patch]:
        """Update the card after an event, and return the changes."""
        if not findings and type(event) not in self.card.kinds:
            return []
        before = self.card.shown
        self.card.observe(event, findings)
        if self._added_to is not None:
            self._added_to = self.card.kinds
        patches = [] if self.card.shown is before else [self.projection.amend(["result"], self.card.frame())]
        if isinstance(event, events.OperationStarted) and self._is_first_own_write(event):
            patches.append(self.projection.amend(["first_own_write"], event.operation))
        return patches

    def _wait_changes(self, event: events.Event) -> list[Patch]:
        found = notice(Context(self.account, self.system, event.at_us), has_write_traffic(self.state))
        return [] if found == self.state.get("wait") else [self.projection.amend(["wait"], found)]

    def _is_first_own_write(self, event: events.OperationStarted) -> bool:
        if "first_own_write" in self.state or event.operation_kind == "read" or event.at_us == 0:
            return False
        is_in_script = self.card.is_scripted and not self.script.is_done
        return not is_in_script and event.operation in self.account.asked


class RecipeRun(PlaygroundRun):
    """A run that a recipe has set up, in which a person presses the buttons."""

    plays_batches = False
    _added_to: frozenset[type[events.Event]] | None = None

    def __init__(self, scenario: Scenario, variant: Variant, scenario_id: str | None = None) -> None:
        self.variant = variant
        setup = variant.scenario_for(scenario.settings).script
        self._setup_count = sum(isinstance(line.action, Command) for line in setup)
        """How many commands the setup has. In a link's script, the presses follow them."""
        self._number = 0
        """The present step, counted from 0."""
        self._pressed_us: int | None = None
        """When its button was pressed."""
        self._is_over = self._is_missed = self._is_released = False
        if not variant.steps:  # Traffic has too many events to look at each.
            self._is_over, self.plays_batches, self._added_to = True, True, PlaygroundRun._added_to
        super().__init__(scenario, scenario_id or variant.name)

    @property
    def recipe_id(self) -> str | None:
        """The recipe that the run follows."""
        return self.variant.recipe if self.variant.steps else super().recipe_id

    def _first_names(self) -> dict[str, str]:
        # The other recipes speak of "your write", in words that all systems share.
        has_shards = self.simulation.settings.shards > 1
        return super()._first_names() if has_shards else {"1": YOU}

    @property
    def script_frame(self) -> ScriptFrame | None:
        """Always `None`, because the card shows the steps, and not the setup."""
        return None

    @property
    def _step(self) -> RecipeStep | None:
        """The present step, while the recipe is being followed."""
        return None if self._is_over or self._is_missed else self.variant.steps[self._number]

    @property
    def _next(self) -> RecipeStep | None:
        """The step whose button is to be pressed next."""
        number = self._number + (self._pressed_us is not None)
        return self.variant.steps[number] if self._step and number < len(self.variant.steps) else None

    # --- time ---

    def set_up(self) -> None:
        """Play the whole setup, so that the first step can be taken at once."""
        while not self.script.is_done and self.event_count < SETTLING_EVENTS_MAX:
            self.step()

    @property
    def awaits_delivery(self) -> bool:
        """True if time should stand still until a person delivers a message, or takes the present step."""
        if self._step is None or self._pressed_us is not None or self._is_released:
            return super().awaits_delivery
        operations = self.state["operations"].values()
        return self.script.is_done and all(
            each["outcome"] != "pending" or each["background"] for each in operations
        )

    def release(self) -> None:
        """Let time go on in this step, because the person has asked for that."""
        self._is_released = self.awaits_delivery

    def catch_up(self, text: str, is_out_of_time: Callable[[], bool]) -> None:
        """Skip to the end of the present step, if a command is meant for the next one."""
        try:
            command = parse(text, self.system)
        except CommandRefused:
            return
        while self._pressed_us is not None and self._next and isinstance(command, VERBS[self._next.press]):
            next_us = self.next_at_us()
            if next_us is None or next_us > self._pressed_us + PATIENCE_US or is_out_of_time():
                return
            self.step()

    # --- steps ---

    def _wants_other_press(self) -> bool:
        if not self.variant.steps:
            return super()._wants_other_press()
        step = self._step
        return step is not None and (step.press != "kill" or self._pressed_us is not None)

    def next_step(self) -> GuideState | None:
        """Return the present sentence and, once it can be pressed, its button."""
        if (frame := self._frame()) is None:
            return super().next_step()
        return {"says": frame["says"], "action": self._offer(frame["press"]) if frame["press"] else None}

    def _offer(self, verb: str) -> OfferState | None:
        """Return the label and the commands of a press."""
        state, aim, leader = self.state, self._aim() or {}, self.account.leader()
        has_reader = verb == "read" and "2" in self._first_names()  # Such as Kafka's consumer.
        client, node = aim.get("client", "2" if has_reader else "1"), aim.get("node")
        keys = [shard["example_key"] for shard in state["shards"]] or ["x"]
        key, value = keys[self._number % len(keys)], self.simulation.operation_count + 1
        dead = next((name for name in state["nodes"] if self.account.state(name) == "dead"), None)
        others = " ".join(name for name in state["nodes"] if name != leader)
        to, source = (f" to {node}", f" from {node}") if node else ("", "")
        return {
            "write": offer(f"Write {key}={value}{to}", f"write {key} {value} by {client}{to}"),
            "read": offer(f"Read {key}{source}", f"read {key} by {client}{source}"),
            "kill": offer(f"Kill {leader}", f"kill {leader}"),
            "kill-region": offer("Kill West", "kill region West"),
            "restart": offer(f"Restart {dead}", f"restart {dead}"),
            "promote": promotion(self.account),
            "split": offer("Split network", f"partition {leader} client 1 | {others}"),
            "heal": offer("Heal", "heal"),
        }[verb]

    def _additions(self, event: events.Event, findings: list[Finding]) -> list[Patch]:
        patches = super()._additions(event, findings)
        if self._is_over:
            return patches
        shown = self.card.shown
        if len(self.commands) > self._setup_count or (self.commands and self.script.is_done):
            self._follow(event)
        if self.card.shown is not shown:
            patches.append(self.projection.amend(["result"], self.card.frame()))
        if (frame := self._frame()) != self.state.get("recipe"):
            patches.append(self.projection.amend(["recipe"], frame))
        return patches

    def _follow(self, event: events.Event) -> None:
        step, shown = self._step, self.card.shown
        if shown is not None and (shown.is_plain or (step is None and shown.sequence == event.sequence)):
            self._is_over = True
        elif step is None:
            return
        elif self._pressed_us is None:
            command = event.command if isinstance(event, events.CommandAccepted) else None
            if isinstance(command, VERBS[step.press]):
                self._pressed_us, self._is_released = event.at_us, False
                if self.moments.cue and self.moments.cue["from_us"] == event.at_us:
                    self.moments.cue = None  # It was read while time stood still, and would hide the press.
            elif isinstance(command, DETOURS):
                self._is_missed = True
            else:
                self._is_missed = not self.holds(condition(step.needs))
        elif not self.holds(condition(step.until)):
            self._is_missed = event.at_us > self._pressed_us + PATIENCE_US
        elif self._next is not None:
            self._number, self._pressed_us = self._number + 1, None
        elif self.variant.ending:
            self.card.show(self.card.make(self.variant.result, self.variant.ending, event))
            self._is_over = True
        else:
            self._is_over = shown is not None and shown.sequence == event.sequence
            self._is_missed = not self._is_over

    def _aim(self) -> dict[str, str] | None:
        """Return the options for the next press. They come early if they can, for people who don't wait."""
        step = self._next
        if step is None or not step.aim:
            return None
        if step.aim.get("node") != "leader":
            return {"verb": step.press, **step.aim}
        leader = self.state["leaders"][0]
        return {"verb": step.press, **step.aim, "node": leader} if leader and step is self._step else None

    def _frame(self) -> RecipeState | None:
        if self._is_over:
            return None
        step, is_pressed = self._step, self._pressed_us is not None
        says = MISSED if step is None else (is_pressed and step.meanwhile) or step.says
        return {
            "id": self.variant.recipe, "title": self.variant.title, "step": self._number + 1,
            "steps": len(self.variant.steps), "says": self.system.wording.say(says),
            "press": None if step is None or is_pressed else step.press,
            "aim": self._aim(),
            "holds": step is not None and not is_pressed, "is_missed": self._is_missed,
        }  # fmt: skip


def playground_run(scenario: Scenario, start: Start) -> PlaygroundRun:
    """Return a new run, which follows the recipe that its scenario or its link names, if there's one."""
    named = VARIANTS.get(start.scenario or "")
    variant = named or VARIANTS.get(f"try-{start.recipe}-{scenario.system}")
    run: PlaygroundRun
    if variant is not None and (named or variant.steps):
        run = RecipeRun(scenario, variant, start.scenario)
    else:
        run = PlaygroundRun(scenario, start.scenario, start.client_names)
    if recipe_id := named.recipe if named else start.recipe:
        with suppress(CommandRefused):  # It's unknown, or has no rules.
            run.demand.follow(recipe_id)
    return run
