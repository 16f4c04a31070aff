"""The lessons and design cases of the code in the current folder. Run as a script, it prints them as JSON."""

from __future__ import annotations

import json
import sys
from pathlib import Path
from typing import Any, NamedTuple

Document = dict[str, Any]


class Documents(NamedTuple):
    """Each lesson and each case as its page gets it, by id."""

    lessons: dict[str, Document]
    cases: dict[str, Document]
    folders: dict[str, list[str]]
    """The ids of the `lessons`, `interview` questions, `challenges` and `outages`, in order."""


def read(own: str) -> str:
    """Return the `Documents` as JSON. `own` is a folder of further lessons, or empty."""
    from server.teaching.lessons import documents
    from server.teaching.lessons.cases.documents import document
    from server.teaching.rooms.catalogue import ours

    library = (ours(Path(own)) if own else ours()).library
    folders = {
        documents.FOLDERS[kind]: [each["id"] for each in documents.index(library, kind)]
        for kind in documents.NAMES
    }
    lessons = {
        name: documents.document(library, library.find(name)) for ids in folders.values() for name in ids
    }
    cases = {name: document(library, case) for name, case in library.design_cases.items()}
    return json.dumps(Documents(lessons, cases, folders))


if __name__ == "__main__":
    sys.path[0] = ""
    print(read(sys.argv[1]))
