"""A hall's counts and runs as a CSV file. It has nothing about any one phone."""

from __future__ import annotations

from server.simulator.files.spreadsheets import BYTE_ORDER_MARK, CsvFile, plain
from server.teaching.lectures.hall import Hall

HEADINGS = ("question", "round", "option", "answer", "phones", "hands", "total", "right", "run", "session")


def votes_csv(hall: Hall, root: str, suffix: str = "") -> str:
    """Return a row for each option in each round that has answers, then one for each other run.

    Links start with the URL `root`, and their paths end in `suffix`."""
    # In quotes, a question stays one cell even where semicolons separate cells.
    file = CsvFile(HEADINGS, quotes_texts=True)
    for vote in hall.votes.values():
        link = _url(root, vote.link, suffix)
        for number, each in enumerate(vote.rounds, 1):
            counts = zip(vote.options, vote.phone_counts(each), vote.hand_counts(each), strict=True)
            for option, (answer, phones, hands) in enumerate(counts, 1) if each.total else ():
                right = "yes" if option in vote.right else "no" if vote.right else ""
                texts = plain(vote.question), number, option, plain(answer)
                file.add((*texts, phones, hands, phones + hands, right, link, vote.session))
    counted = {vote.link for vote in hall.session_votes.values() if vote.has_answers and vote.link}
    for run in hall.runs:
        if run["link"] not in counted:
            title = " · ".join(dict.fromkeys((run["part"], run["title"])))
            link = _url(root, run["link"], suffix)
            file.add((plain(title), *[""] * (len(HEADINGS) - 3), link, hall.position.session))
    return BYTE_ORDER_MARK + file.text


def _url(root: str, link: str | None, suffix: str) -> str:
    if not link:
        return ""
    path, mark, query = link.lstrip("/").partition("?")
    return root + path + suffix + mark + query
