"""Groups interview questions by topic."""

from __future__ import annotations

from typing import Any

from server.lessons.documents import OTHER_TOPIC

TOPICS = ("Basics", "Consistency", "Failover", "Scaling", "Operations", "Real systems")
"""Our own topics, in the order to study them."""


def by_topic(questions: list[dict[str, Any]]) -> dict[str, list[dict[str, Any]]]:
    """Return index entries by topic: our topics, then authors' own, then the questions that name none."""
    groups: dict[str, list[dict[str, Any]]] = {topic: [] for topic in TOPICS}
    for question in sorted(questions, key=lambda each: each["topic"] == OTHER_TOPIC):
        groups.setdefault(question["topic"], []).append(question)
    return {topic: members for topic, members in groups.items() if members}
