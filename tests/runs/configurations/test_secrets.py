"""No secret comes back in an answer, wherever it stands, and no such damage to a file breaks a reader."""

from __future__ import annotations

import json
import random
import re
import string

from server.runs.configurations import answers
from server.runs.configurations.examples import EXAMPLES
from server.runs.configurations.formats import FORMATS
from server.work import finish
from tests.runs.configurations.files import ALL, SECRET, WRAPPED
from tests.support import tiers

FILES = [*ALL, *(text for text, _, _ in WRAPPED.values()), *EXAMPLES.values()]
PHRASES = ("correct_horse_battery", "purple.monkey.dishwasher", "open-sesame", "Tr0ub4dor", "swordfish")
PLACES = (
    "@", "@=", "@ = 1", "@: 1", "@:", "[@]", "[mysqld-@]", "- @", "--@", "--@=1", "-c @=1", "KAFKA_@=1",
    "*@", "&@", "!@", "{{ @ }}", "${@}", "${A:-@}", "loose-@", "skip-@", "rpl_semi_sync_master_@=1",
    "password =\n@", "password = \\\n@", "password: >\n@", "admin@db1:~$ login @", "!include @", "wsrep_@=1",
    "'@", '"@"', "| @ | @ |",
)  # fmt: skip


def draw_secret(draw: random.Random) -> str:
    """Return a passphrase, or a token of letters and digits that may have separators."""
    if draw.random() < 0.3:
        return draw.choice(PHRASES)
    alphabet = draw.choice(
        (string.ascii_lowercase, string.ascii_uppercase, string.ascii_letters + string.digits)
    )
    parts = ("".join(draw.choices(alphabet, k=draw.randint(7, 12))) for _ in range(draw.randint(1, 3)))
    return draw.choice("_.-/+").join(parts)


def planted(text: str, secret: str, draw: random.Random) -> str:
    """Put a secret on a line of its own, in place of a word, or onto the end of one."""
    text, addition = text.replace(SECRET, secret), re.sub("@(?!db)", secret, draw.choice(PLACES))
    if draw.random() < 0.5:
        at = draw.choice(list(re.finditer(r"(?m)^ *", text)))
        return f"{text[: at.start()]}{at[0]}{addition}\n{text[at.start() :]}"
    word = draw.choice(list(re.finditer(r"[\w.-]+", text)))
    return text[: draw.choice(word.span())] + draw.choice((secret, addition)) + text[word.end() :]


@tiers.seeds(by_day=200, at_night=12_000)
def test_no_part_of_a_secret_comes_back(seeds: range) -> None:
    """That covers names, refusals, headlines, suggested lines and links, in any letter case."""
    accepted = 0
    for seed in seeds:
        draw = random.Random(seed)
        secret = draw_secret(draw)
        text = planted(draw.choice(FILES), secret, draw)
        answer = finish(answers.read(text.encode(), draw.choice(["", "", "", *FORMATS])))
        accepted += answer["ok"]
        printed = json.dumps(answer).lower()
        assert not [part for part in re.findall(r"[a-z\d]{6,}", secret.lower()) if part in printed], (
            seed,
            text,
        )
    assert accepted > len(seeds) // 4


def test_a_wrapped_password_of_ordinary_words_stays_hidden_and_real_names_do_not() -> None:
    """Its place gives it away."""
    answer = finish(answers.read(b"[client]\npassword =\nmaster_key\n[mysqld]\nserver_id = 1"))
    assert [each["name"] for each in answer["ignored"]] == ["password", "", "server_id"]
