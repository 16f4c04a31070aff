"""The lab's additions to the visible state."""

from __future__ import annotations

from server.observers.view.fold import Fold, on
from server.simulator.cluster import events
from server.teaching.lab.describing import label_of
from server.teaching.lab.messages import LearnerMessage


class LabFold(Fold):
    """Draws a learner's message on its leader's lane, and as news unless it's routine."""

    @on(events.MessageSent)
    def _on_sent(self, event: events.MessageSent) -> None:
        message, name = event.message, str(event.message_id)
        if not isinstance(message, LearnerMessage):
            return
        lanes = (self.state["nodes"][end]["replicas"][0]["lane"] for end in (event.source, event.target))
        fields = {
            "lane": next((lane for lane in lanes if lane is not None), None),
            "term": message.epoch,
            "count": 0 if message.is_idle else len(message.carried) or 1,
        }
        for field, value in fields.items():
            self.document.set(["messages", name, field], value)
        if len(message.carried) > 1:
            self.document.set(["messages", name, "first"], label_of(message.carried[0]))
            self.document.set(["messages", name, "more"], len(message.carried) - 1)


FOLDS = (LabFold,)
