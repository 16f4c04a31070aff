"""The reasons for a vote: a clause for a sentence, and a few words for a table."""

from __future__ import annotations

_BRIEFLY = {
    "older term": "its term is over",
    "already voted": "already voted",
    "rebuilding": "being rebuilt",
    "too soon": "awaits a leader",
    "has a leader": "has a leader",
}


def comparison(candidate: str, theirs: tuple[int, int], voter: str, own: tuple[int, int]) -> str:
    """Compare the ends of two logs, each a term and an index, as a voter does (Raft §5.4.1)."""
    if theirs == own:
        return "their logs end in the same entry" if own[1] else "both logs are empty"
    if not theirs[1] or not own[1]:
        empty, other = (voter, candidate) if theirs[1] else (candidate, voter)
        return f"{empty}'s log is empty, and {other}'s isn't"
    if theirs[0] != own[0]:
        return f"{candidate}'s last entry is from term {theirs[0]}, {voter}'s from term {own[0]}"
    return f"{candidate}'s log ends at entry {theirs[1]}, {voter}'s at entry {own[1]}"


def briefly(refusal: str, theirs: tuple[int, int], own: tuple[int, int]) -> str:
    """Return what decided a vote, with the candidate's side first: `last term 3 < 6`."""
    if refusal in _BRIEFLY:
        return _BRIEFLY[refusal]
    if not refusal and theirs < own:
        return "logs not checked"
    if theirs == own:
        return "same log"
    sign = "<" if theirs < own else ">"
    if theirs[0] != own[0] and theirs[1] and own[1]:
        return f"last term {theirs[0]} {sign} {own[0]}"
    return f"length {theirs[1]} {sign} {own[1]}"
