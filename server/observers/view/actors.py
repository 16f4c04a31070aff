"""The actors besides nodes and clients in the visible state."""

from __future__ import annotations

from server.observers.schema.nodes import ActorState, ActorStatus
from server.observers.view.document import StateDocument
from server.observers.view.fold import Fold, on
from server.simulator.cluster import events
from server.simulator.cluster.actor_profiles import profile_of
from server.simulator.cluster.families import load_part
from server.simulator.cluster.leadership import DECISIVE


class ActorFold(Fold):
    """Keeps `actors` and `others` up to date. It comes last, because a status reads the other folds."""

    @on(events.ActorAdded)
    def _on_added(self, event: events.ActorAdded) -> None:
        profile = profile_of(event.address)
        actor: ActorState = {
            "name": profile.name,
            "title": profile.title,
            "group": profile.group,
            "is_mortal": profile.is_mortal,
            "chooses_leaders": profile.chooses_leaders,
            "has_card": profile.has_card,
            "menu": [
                {"label": each.label, "commands": [each.command], "about": each.about}
                for each in profile.menu
            ],
            "kill_about": profile.kill_about,
            "state": "up",
            "status": {"says": "", "is_needed": False},
        }
        self.document.append(["others"], event.address)
        self.document.set(["actors", event.address], actor)

    @on(*events.ACTOR_STEPS)
    def _on_step(self, event: events.ActorStep) -> None:
        if event.new_state:
            self.document.set(["actors", event.actor, "state"], event.new_state)

    @on(*{*DECISIVE, *events.ACTOR_STEPS, events.ActorAdded, events.NodeAdded, events.NodeRemoved,
          events.SettingChanged, events.LinkCut, events.LinkHealed})  # fmt: skip
    def _on_change(self, event: events.Event) -> None:
        show_statuses(self.document)


def show_statuses(document: StateDocument) -> None:
    """Bring every actor's status up to date. A family's fold calls this after changing what one reads."""
    for address, actor in document.state["actors"].items():
        status: ActorStatus = {"says": actor["state"], "is_needed": False}
        if actor["state"] == "up" and (part := profile_of(address).status):
            status = load_part(part)(document.state, address)
        if status != actor["status"]:
            document.set(["actors", address, "status"], status)
