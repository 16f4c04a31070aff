"""The votes and next indexes that stand beside whole logs, in a run that starts from given ones."""

from __future__ import annotations

from server.observers.narration.ballots import briefly
from server.observers.view.document import StateDocument
from server.observers.view.fold import Fold, on
from server.simulator.cluster import events
from server.simulator.cluster.given_logs import logs_of, stated_terms, terms_of
from server.simulator.cluster.messages import AppendEntries


class GivenLogsFold(Fold):
    """Keeps `given` up to date."""

    def __init__(self, document: StateDocument) -> None:
        super().__init__(document)
        self._asked: tuple[str, int, bool] | None = None
        """The newest election: its candidate, its term, and whether it's a pre-vote."""
        self._candidate_last = (0, 0)
        document.set(["given"], {"candidate": None, "is_trial": False, "votes": {}, "next": {}, "kept": {}})

    def _last_id(self, node: str) -> tuple[int, int]:
        replica = self.document.replica(node, 0)
        return (
            (replica["log"][-1]["term"], replica["log"][-1]["index"])
            if replica and replica["log"]
            else (0, 0)
        )

    @on(events.LogsGiven)
    def _on_given(self, event: events.LogsGiven) -> None:
        self.document.set(["given", "kept"], {node: self._last_id(node)[1] for node in self.state["nodes"]})
        settings = self.state["settings"]
        terms = terms_of(logs_of(str(settings["logs"])), stated_terms(str(settings["terms"])))
        for node, term in terms.items():
            if term == 0:  # No event says so.
                self.document.set_replica(node, 0, "term", 0)

    @on(events.LogTruncated)
    def _on_truncated(self, event: events.LogTruncated) -> None:
        self._keep(event.node, event.from_index - 1)

    @on(events.SnapshotInstalled)
    def _on_snapshot(self, event: events.SnapshotInstalled) -> None:
        given = logs_of(str(self.state["settings"]["logs"])).get(event.node, ())
        log = self.state["nodes"][event.node]["replicas"][0]["log"]
        others = (
            each["index"] for each in log if given[each["index"] - 1 : each["index"]] != (each["term"],)
        )
        self._keep(event.node, next(others, event.index + 1) - 1)

    def _keep(self, node: str, count: int) -> None:
        if count < self.state["given"]["kept"].get(node, 0):
            self.document.set(["given", "kept", node], count)

    @on(events.ElectionStarted, events.PreVoteStarted)
    def _on_asked(self, event: events.ElectionStarted | events.PreVoteStarted) -> None:
        is_trial = type(event) is events.PreVoteStarted
        self._asked, self._candidate_last = (event.node, event.term, is_trial), self._last_id(event.node)
        self._show_election(event.node, is_trial)

    def _show_election(self, candidate: str | None, is_trial: bool) -> None:
        self.document.set(["given", "candidate"], candidate)
        self.document.set(["given", "is_trial"], is_trial)
        self.document.set(["given", "votes"], {})

    @on(events.VoteGranted, events.VoteRefused, events.PreVoteAnswered)
    def _on_vote(self, event: events.VoteGranted | events.VoteRefused | events.PreVoteAnswered) -> None:
        if (event.candidate, event.term, type(event) is events.PreVoteAnswered) == self._asked:
            reason = getattr(event, "reason", "")
            why = briefly(reason, self._candidate_last, self._last_id(event.node))
            self.document.set(["given", "votes", event.node], {"is_granted": not reason, "why": why})

    @on(events.LeaderStarted)
    def _on_leader(self, event: events.LeaderStarted) -> None:
        self.document.set(["given", "next"], {})
        if self._asked != (event.node, event.term, False):
            self._asked = None
            self._show_election(None, False)

    @on(events.MessageSent)
    def _on_sent(self, event: events.MessageSent) -> None:
        if type(event.message) is AppendEntries and event.source == self.state["leaders"][0]:
            index = event.message.previous_index + 1
            # The leader sends ahead of its answers, but the paper's next index only rises with one.
            self._set_next(event.target, min(index, self.state["given"]["next"].get(event.target, index)))

    @on(events.MessageDelivered)
    def _on_delivered(self, event: events.MessageDelivered) -> None:
        leader = self.document.replica(event.target, 0) if event.target == self.state["leaders"][0] else None
        known = self.state["given"]["next"].get(event.source)
        if leader and known and event.source in leader["progress"]:
            self._set_next(event.source, max(known, leader["progress"][event.source]["match"] + 1))

    def _set_next(self, follower: str, index: int) -> None:
        if self.state["given"]["next"].get(follower) != index:
            self.document.set(["given", "next", follower], index)
