"""The page of a vote in the lecturer's own slides."""

from __future__ import annotations

import json
import re
from contextlib import closing
from pathlib import Path

from tests.support.halls import Lecture


def test_a_frame_starts_at_its_question(tmp_path: Path) -> None:
    """A step and the join slide can be framed, and share a hall. Anything else gets a sentence."""
    lecture = Lecture(tmp_path)
    with closing(lecture.store):
        pages = [lecture.browser.get(address) for address in ("/embed/small/bet?vote", "/embed?vote")]
        step, join = (json.loads(re.findall("data-vote='(.*?)'", page.text)[0]) for page in pages)
        assert "/ask/" in step["slides"][0]
        assert (
            len({lecture.start(address=each["address"], framed=True)["code"] for each in (step, join)}) == 1
        )
        assert "frame-ancestors" not in pages[0].headers["Content-Security-Policy"]
        assert lecture.browser.get("/embed/small/nowhere?vote").status_code == 404
        refused = lecture.browser.get("/embed/small/look?vote")
        assert (refused.status_code, "nothing to vote on" in refused.text) == (400, True)
