"""Carries a hall's position, votes and runs over to an edited running order.

Items have no ids, so they're recognised by what they show. The key of a vote begins with its item's place.
While the lecture lacks its question, it begins with the item's `_subject` instead. The vote is then in the
results but on no slide, and it comes back if its question does.
"""

from __future__ import annotations

import hashlib
from collections.abc import Sequence

from server.runs.sharing.exchange import own_scenario
from server.teaching.lectures.hall import RUNS_MAX, Hall, vote_key
from server.teaching.lectures.order import Entry, RunningOrder
from server.teaching.lectures.slides import Decks, Item, Slide
from server.work import Work


def _subject(item: Item) -> str:
    """Return a name for what an item shows, whatever its title, its steps and its explanations."""
    shown: object = item.text
    if item.kind == "scenario" and item.text:
        run = own_scenario(item.text)
        shown = run.seed, sorted(run.settings.items()), [(each.at_us, each.text) for each in run.script]
    digest = hashlib.sha256(ascii((item.name, shown, item.options)).encode()).hexdigest()
    return f"{item.kind}-{digest[:16]}"


def new_places(old: Sequence[Entry], new: Sequence[Entry]) -> dict[int, int]:
    """Return each item's new place by its old one. An item that was removed has none."""
    was, now = ([_subject(each.item) for each in entries] for entries in (old, new))

    def distance(pair: tuple[int, int]) -> tuple[int, ...]:
        """Tell apart the copies of one item, such as a poll before and after a lesson."""
        at, to = pair
        one, other = old[at], new[to]
        has_moved = was[at - 1 : at] != now[to - 1 : to]
        return one.item != other.item, one.title != other.title, has_moved, abs(at - to)

    alike = [(at, to) for at in range(len(old)) for to in range(len(new)) if was[at] == now[to]]
    places: dict[int, int] = {}
    for at, to in sorted(alike, key=distance):
        if to not in places.values():
            places.setdefault(at, to)
    for at in range(len(old)):  # Any other item may have been rewritten where it stood.
        if (to := places.get(at - 1, -1) + 1) < len(new) and to not in places.values():
            places.setdefault(at, to)
    return places


def new_position(hall: Hall, order: RunningOrder, places: dict[int, int]) -> tuple[int, str]:
    """Return the item and the slide to go on from. Without a slide, it's the item's first."""
    at = hall.position.item
    if not hall.stopped_at:
        return 0, ""
    if at not in places:
        earlier = max((each for each in places if each < at), default=-1)
        return min(places.get(earlier, -1) + 1, len(order.entries) - 1), ""
    old, new = hall.order.entries[at].item, order.entries[places[at]].item
    is_same = _subject(old) == _subject(new) or old.kind == new.kind == "slide"
    return places[at], hall.position.slide if is_same else ""


def edited_questions(hall: Hall, order: RunningOrder, decks: Decks) -> Work[list[tuple[int, Slide]]]:
    """Return the questions of the new and edited items that a vote may belong to, with their places."""
    old, found = hall.order.entries, []
    kept = _unchanged(old, order.entries, new_places(old, order.entries))
    asked = {key.partition("/")[0] for key in hall.session_votes}
    subjects = {_subject(old[int(each)].item) if each.isdecimal() else each for each in asked}
    for place, entry in enumerate(order.entries):
        if place not in kept.values() and _subject(entry.item) in subjects:
            deck = yield from decks.deck(entry.item)
            for name in deck.asking:
                found.append((place, (yield from deck.slide(name))))
    return found


def _unchanged(old: Sequence[Entry], new: Sequence[Entry], places: dict[int, int]) -> dict[int, int]:
    return {at: to for at, to in places.items() if old[at].item == new[to].item}


def revise(hall: Hall, order: RunningOrder, item: int, questions: list[tuple[int, Slide]]) -> None:
    """Put a hall on an item of its edited running order. Follow it with `Hall.show`."""
    old, position, runs = hall.order.entries, hall.position, hall.runs[-RUNS_MAX:]
    places = new_places(old, order.entries)
    kept, keys = _unchanged(old, order.entries, places), dict[str, str]()
    for key, vote in hall.session_votes.items():
        head, name, *rest = key.split("/")
        at = int(head) if head.isdecimal() else -1
        subject = _subject(old[at].item) if at >= 0 else head
        homes = [
            (to != places.get(at), home, slide["speaker"]["right"])
            for to, slide in questions
            if (asked := slide["question"]) and (home := vote_key(to, asked)) not in keys.values()
            if (asked["id"], asked["ask"], asked["options"]) == (name, vote.question, vote.options)
            if _subject(order.entries[to].item) == subject
        ]
        if at in kept:
            keys[key] = "/".join((str(kept[at]), name, *rest))
        elif homes:
            _, keys[key], vote.right = min(homes)
        else:
            vote.close()
            keys[key] = f"{subject}/{name}/{vote.id}"
    hall.votes = {keys.get(key, key): vote for key, vote in hall.votes.items()}
    shown = {key: home for key, home in keys.items() if home.startswith(f"{item}/")}
    position.vote, position.last_told = shown.get(position.vote or ""), shown.get(position.last_told or "")
    # The class has seen these runs, so they stay listed, under keys that no item will use.
    position.runs = {f"seen/{number}": run for number, run in enumerate(runs)}
    position.is_what_if &= kept.get(position.item) == item
    position.live_item = None if position.live_item is None else kept.get(position.live_item)
    position.item, position.edition = item, position.edition + 1
    hall.order, hall.decks, hall.steps, hall.following = order, {}, {}, []
