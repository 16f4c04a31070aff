"""Nodes, clients, regions and links in a command, by letter or in any system's words for roles."""

from __future__ import annotations

from collections.abc import Callable

from server.observers.language.cursor import Cursor, Values, Word, wrong
from server.observers.language.spellings import NODE_NOUNS, ROLES
from server.observers.language.texts import read_region
from server.observers.language.words import LanguageError, shown
from server.simulator.cluster.actor_profiles import ACTORS, find_actor, members_of
from server.simulator.cluster.commands import REGION, region_named
from server.simulator.cluster.phrases import capital
from server.simulator.cluster.quoting import quoted
from server.simulator.cluster.settings import LIMITS, NODE_LETTERS

ONE = ("leader", "freshest", "stalest")
SEVERAL = ("leader", "followers", "freshest", "stalest")
_CLIENTS = tuple(str(number) for number in range(1, LIMITS.clients_max + 1))
_LETTER_NOUN = f"a node's letter, A to {NODE_LETTERS[-1]}"
_NODE_NOUN = f"a node: A to {NODE_LETTERS[-1]}, leader, followers, freshest or stalest"


def _take_node(cursor: Cursor, noun: str, fits: tuple[str, ...]) -> tuple[Word, str]:
    """Return the word that names a node, and its letter or role in the textbook's spelling."""
    cursor.skip("the", *NODE_NOUNS)
    cursor.split(",-")
    word = cursor.take(noun, fits)
    if word.text.upper() in tuple(NODE_LETTERS):
        return word, word.text.upper()
    if (members := members_of(word.text)) and cursor.peek(members) is not None:
        cursor.split(",-")
        word = cursor.take(noun, members)
        by_number = {str(number): each for number, each in enumerate(members, 1)}
        if (member := by_number.get(word.text) or find_actor(word.text)) not in members:
            raise wrong(word, noun, members)
        return word, str(member)
    if actor := find_actor(word.text):
        return word, actor
    role = ROLES.get(word.text.lower(), word.text.lower())
    if role in ("freshest", "stalest"):
        cursor.skip(*(each for each, meaning in ROLES.items() if meaning == "follower"))
    return word, "freshest" if role == "follower" else role


def read_letter(cursor: Cursor) -> str:
    """Read a node's letter."""
    word, name = _take_node(cursor, _LETTER_NOUN, tuple(NODE_LETTERS))
    if name not in tuple(NODE_LETTERS):
        raise wrong(word, _LETTER_NOUN, NODE_LETTERS)
    return name


def read_member(group: str, cursor: Cursor) -> str:
    """Read the address of an actor in a group."""
    members = members_of(group)
    noun = f"a {group}: {', '.join(members[:-1])} or {members[-1]}"
    word, name = _take_node(cursor, noun, members)
    if name not in members:
        raise wrong(word, noun, members)
    return name


def selector_reader(roles: tuple[str, ...], actors: tuple[str, ...] = ()) -> Callable[[Cursor], str]:
    """Return a reader for a node's letter, or one of these roles or actors."""
    noun = f"a node: A to {NODE_LETTERS[-1]}, {', '.join(roles[:-1])} or {roles[-1]}"

    def read(cursor: Cursor) -> str:
        fits = (
            *cursor.nodes,
            *roles,
            *(each for each in actors if each in cursor.ends and ACTORS[each].is_mortal),
        )
        cursor.skip("to", "the")
        ahead = cursor.words[cursor.next : cursor.next + 2]
        if len(ahead) == 2 and ahead[0].text == "a" and ROLES.get(ahead[1].text.lower()) == "follower":
            cursor.next += 1  # In `a follower`, it's the article and not the node.
        elif len(ahead) == 2 and ROLES.get(ahead[0].text.lower()) == "follower" and _is_letter(ahead[1]):
            cursor.next += 1  # In `replica B`, the letter says which one.
        word, name = _take_node(cursor, noun, fits)
        if name in (*NODE_LETTERS, *roles, *actors):
            return name
        if name == "followers":
            raise LanguageError(f"Name a single node here: {shown(word.text)} can be several.", *word, fits)
        raise wrong(word, noun, fits)

    return read


def _take_region(cursor: Cursor) -> str | None:
    """Read `region West` if it's next. Completion only offers it in a run that has regions."""
    cursor.skip("the")
    cursor.peek(("region",) if cursor.regions else ())
    return REGION + read_region(cursor) if cursor.skip_one("region") else None


def read_nodes(cursor: Cursor) -> str:
    """Read a region, a selector or a list, `A, B and C`, and return it as the cluster takes it: `A,B,C`."""
    if region := _take_region(cursor):
        return region
    read = selector_reader(SEVERAL, tuple(ACTORS))  # The cluster says why one can't be meant.
    names = [read(cursor)]
    while True:
        cursor.split(",")
        if not cursor.skip(",", "and") and not (
            names[-1] in (*NODE_LETTERS, *ACTORS) and _is_letter(cursor.peek())
        ):
            return ",".join(dict.fromkeys(names))
        names.append(read(cursor))


def _is_letter(word: Word | None) -> bool:
    return word is not None and word.text.upper().partition(",")[0] in (*NODE_LETTERS, *ACTORS)


def read_client(cursor: Cursor) -> str:
    """Read a client's number, with or without the word client."""
    noun = f"a client's number, 1 to {LIMITS.clients_max}"
    cursor.skip("client")
    cursor.split(",")
    word = cursor.take(noun, cursor.clients)
    if word.text not in _CLIENTS:
        raise wrong(word, noun, cursor.clients)
    return word.text


def read_end(cursor: Cursor, more: tuple[str, ...] = ()) -> str:
    """Read one end of a link: a letter, a role, `client 1`, another actor, a region, or a word in `more`."""
    if region := _take_region(cursor):
        return region
    noun = f"{_NODE_NOUN}, or a client, such as client 1"
    fits = (*cursor.ends, *SEVERAL, "client", *more)
    word, name = _take_node(cursor, noun, fits)
    if name == "client":
        return read_client(cursor)
    if name in _CLIENTS:
        says = f"{shown(word.text)} isn't a node. For the client, write client {word.text}."
        raise LanguageError(says, *word, ("client",))
    if name in (*NODE_LETTERS, *SEVERAL, *ACTORS, *more):
        return name
    raise wrong(word, noun, fits)


def show_end(end: str) -> str:
    """Return `A`, `client 1` or `region West`."""
    if (name := region_named(end)) is not None:
        return REGION + quoted(name)
    return f"client {end}" if end.isdigit() else end


def read_placed(cursor: Cursor) -> Values:
    """Read the nodes, clients and other actors before `in`."""
    ends = [read_end(cursor)]
    while True:
        cursor.split(",")
        word = cursor.peek((*cursor.ends, "client"))
        if word is None or word.text.lower() == "in":
            return (tuple(dict.fromkeys(ends)),)
        is_end = cursor.skip(",", "and") or _is_letter(word) or word.text.lower() in ("client", *ACTORS)
        if not is_end and word is cursor.words[-1]:
            return (tuple(ends),)  # Probably a region's name, so the refusal should ask for `in`.
        ends.append(read_end(cursor))


def show_placed(values: Values) -> str:
    """Return `A,B`, or `A, client 1`."""
    return ("," if all(len(end) == 1 and end.isalpha() for end in values[0]) else ", ").join(
        map(show_end, values[0])
    )


def read_pair(cursor: Cursor, needs_arrow: bool = False, more: tuple[str, ...] = ()) -> Values:
    """Read a link: its two ends, and whether only one direction is meant. `more` is for the second end."""
    cursor.skip("the", "link", "between", "from")
    source = read_end(cursor)
    joint = cursor.peek()
    says_to = cursor.skip("to")
    if needs_arrow and not says_to:
        cursor.literal("->")
    one_way = needs_arrow or cursor.accept("->")
    if not one_way:
        cursor.split(",")
        cursor.skip(",", "and", "from", "-", "<->")
    first_word = cursor.peek()
    target = read_end(cursor, more)
    if says_to and not one_way and joint is not None:
        fits = [show_pair((source, target, each)) for each in (True, False)]
        says = f"Write {fits[0]} for that direction only, or {fits[1]} for both directions."
        raise LanguageError(says, *joint, fits)
    problem = None
    if source == target:
        problem = f"{capital(show_end(source))} can't have a link to itself."
    elif source.isdigit() and target.isdigit():
        problem = "Clients don't talk to each other. One end must be a node."
    if problem is not None and first_word is not None:
        raise LanguageError(problem, *first_word, cursor.nodes)
    return source, target, one_way


def show_pair(values: Values) -> str:
    """Return `A B`, or `A -> B` for one direction."""
    source, target, one_way = values
    return f"{show_end(source)} {'-> ' if one_way else ''}{show_end(target)}"


def read_links(cursor: Cursor) -> Values:
    """Read a link, `all` or `clients`. In `A others`, the second end is every other node."""
    for word in ("all", "clients"):
        if cursor.accept(word):
            return word, None, False
    return read_pair(cursor, more=("others",))


def show_links(values: Values) -> str:
    """Return a link, `all` or `clients`."""
    return str(values[0]) if values[1] is None else show_pair(values)


def read_groups(cursor: Cursor) -> Values:
    """Read the sides of a partition."""
    groups: list[tuple[str, ...]] = []
    members: list[str] = []
    while True:
        fits = (*cursor.ends, *SEVERAL, "client", *(("|",) if members else ()))
        word = cursor.peek(fits if members or groups else ())
        if members and (word is None or word.text.lower() in ("|", "from")):
            groups.append(tuple(members))
            members = []
            if not (cursor.accept("|") or cursor.skip("from")):
                return (tuple(groups),)
            continue
        if members:
            cursor.skip(",", "and")
        end = read_end(cursor)
        if end in members or any(end in group for group in groups):
            assert word is not None
            raise LanguageError(f"{show_end(end)} is named twice. It can only be on one side.", *word)
        members.append(end)


def show_groups(values: Values) -> str:
    """Return the sides of a partition, with bars between them."""
    return " | ".join(" ".join(show_end(end) for end in group) for group in values[0])
