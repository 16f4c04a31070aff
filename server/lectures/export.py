"""A hall's counts as a CSV file. It has nothing about any one phone."""

from __future__ import annotations

import csv
import io

from server.lectures.hall import Hall

HEADINGS = ("question", "round", "option", "answer", "phones", "hands", "total", "right", "run")


def votes_csv(hall: Hall, root: str) -> str:
    """Return a row for each option in each round that has answers. Links start with the URL `root`."""
    file = io.StringIO()
    file.write("\ufeff")  # Without it, Excel doesn't read the file as UTF-8.
    rows = csv.writer(file)
    rows.writerow(HEADINGS)
    for vote in hall.votes.values():
        link = root + vote.link.lstrip("/") if vote.link else ""
        for number, each in enumerate(vote.rounds, 1):
            counts = zip(vote.options, vote.phone_counts(each), vote.hand_counts(each), strict=True)
            for option, (answer, phones, hands) in enumerate(counts, 1) if each.total else ():
                right = "yes" if option in vote.right else "no"
                texts = _text(vote.question), number, option, _text(answer)
                rows.writerow((*texts, phones, hands, phones + hands, right, link))
    return file.getvalue()


def _text(words: str) -> str:
    """Return words that a spreadsheet won't take for a formula, a number or a date."""
    plain = " ".join(words.replace("`", "").split())
    return plain if plain[:1].isalpha() else f"'{plain}"
