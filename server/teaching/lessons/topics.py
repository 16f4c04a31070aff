"""Groups interview questions by topic."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from operator import itemgetter
from typing import Any, TypeVar

TOPICS = ("Basics", "Consistency", "Failover", "Scaling", "Operations", "Real systems")
"""Our own topics, in the order to study them."""
OTHER_TOPIC = "More questions"
"""The topic of an interview question that names none."""
T = TypeVar("T")


def by_topic(questions: list[dict[str, Any]]) -> dict[str, list[dict[str, Any]]]:
    """Return index entries by topic."""
    return grouped(questions, itemgetter("topic"))


def grouped(questions: Iterable[T], topic_of: Callable[[T], str]) -> dict[str, list[T]]:
    """Return questions by topic: our topics, then authors' own, then the questions that name none."""
    groups: dict[str, list[T]] = {topic: [] for topic in TOPICS}
    for question in sorted(questions, key=lambda each: topic_of(each) == OTHER_TOPIC):
        groups.setdefault(topic_of(question), []).append(question)
    return {topic: members for topic, members in groups.items() if members}
