"""Set and do a homework with a release, and observe what a program makes of it."""

from __future__ import annotations

import csv
import json
import time
from typing import Any

from tests.released.client import Client
from tests.released.comparing import at_least
from tests.released.library import Document
from tests.released.program import Program, Store

LESSON = "lessons/mine"
"""The corpus's own lesson, which no later release edits."""
STUDENTS = {"Finished": "AAAA22223333", "Begun": "BBBB22223333", "Only joined": "CCCC22223333"}
"""Personal codes, by name."""

DUE_SECONDS = 3


def ask(client: Client, action: str, **request: object) -> dict[str, Any]:
    return client.json(f"/homework/{action}.json", json.dumps(request))


def answers(lesson: Document, place: int) -> dict[str, str]:
    """Return the option at one place of each question in the lesson."""
    blocks = (block for step in lesson["steps"] for block in step["blocks"])
    return {each["id"]: each["options"][place]["id"] for each in blocks if each.get("choice") == "one"}


def hand_in_check(client: Client, **student: str) -> None:
    due = ask(client, "record", **student)["record"]["due"]
    chosen = {each["id"]: each["options"][0]["id"] for each in due["form"]["questions"]}
    ask(client, "report", **student, item=due["phase"], revision=due["revision"], answers=chosen)


def set_and_do(client: Client, lesson: Document) -> dict[str, str]:
    """Set a homework with a check, and take each student as far as their name says. Return its keys."""
    made = ask(client, "create", items=[LESSON, "lab/copy"], title="Week 1", asks_names=True, has_check=True)
    code = made["homework"]["code"]
    for name, key in STUDENTS.items():
        ask(client, "join", code=code, key=key, name=name)
    finished, begun = ({"code": code, "key": STUDENTS[name]} for name in ("Finished", "Begun"))
    steps = [step["id"] for step in lesson["steps"]]
    for student, done, place in ((finished, steps, 0), (begun, steps[:1], 1)):
        hand_in_check(client, **student)
        ask(client, "report", **student, item=LESSON, done=done, answers=answers(lesson, place))
    ask(client, "report", **finished, item="lab/copy", done=["passed"])
    hand_in_check(client, **finished)
    return {"code": code, "secret": made["secret"]}


def set_and_change(client: Client, lesson: Document) -> dict[str, str]:
    """Change a running homework, hand in work after its due time, and replace a code. Return its keys."""
    choices = {"title": "All term", "asks_names": True}
    made = ask(client, "create", items=[LESSON, "lab/copy"], **choices)
    teacher = {"code": made["homework"]["code"], "secret": made["secret"]}
    student = {"code": teacher["code"], "key": STUDENTS["Begun"]}
    number = ask(client, "join", **student, name="Late")["record"]["number"]
    ask(client, "report", **student, item="lab/copy", done=["passed"])
    changed = {"items": [LESSON, "practice/ok-wait-7-8"], "due": {LESSON: time.time() + DUE_SECONDS}}
    ask(client, "change", **teacher, edition=0, choices=choices | changed)
    time.sleep(DUE_SECONDS)
    ask(client, "report", **student, item=LESSON, done=["bet"], answers=answers(lesson, 1))
    ask(client, "report", **student, item="practice/ok-wait-7-8", answers={"q7": "a"})
    return {**teacher, "key": ask(client, "reissue", **teacher, student=number)["key"]}


def set_and_choose(client: Client) -> dict[str, str]:
    """Label the field for a name, and choose the emptier of two records that share one. Return the keys."""
    made = ask(client, "create", items=["lab/copy"], asks_names=True, name_label="Student number")
    code = made["homework"]["code"]
    ask(client, "join", code=code, key=STUDENTS["Finished"], name="s100")
    ask(client, "report", code=code, key=STUDENTS["Finished"], item="lab/copy", done=["passed"])
    number = ask(client, "join", code=code, key=STUDENTS["Only joined"], name="s100")["record"]["number"]
    ask(client, "merge", code=code, secret=made["secret"], student=number)
    ask(client, "choose", code=code, secret=made["secret"], student=number)
    return {"code": code, "secret": made["secret"]}


def set_for_namesakes(client: Client) -> dict[str, str]:
    """Let two students with one name each do another item. Return the keys."""
    made = ask(client, "create", items=["lab/copy", "lab/wait"], asks_names=True)
    code = made["homework"]["code"]
    for key, item in ((STUDENTS["Finished"], "lab/copy"), (STUDENTS["Begun"], "lab/wait")):
        ask(client, "join", code=code, key=key, name="Kim Lee", may_share_name=True)
        ask(client, "report", code=code, key=key, item=item, done=["passed"])
    return {"code": code, "secret": made["secret"]}


def see_namesakes(program: Program, store: Store, code: str, secret: str) -> dict[str, Any]:
    """Return each record's name, and whether it counts. Of one student's records, only one would."""
    students = ask(program.visitor(store, None), "results", code=code, secret=secret)["results"]["students"]
    return {str(each["number"]): [each["name"], each["is_in_gradebook"]] for each in students}


def see_chosen_record(program: Program, store: Store, code: str, secret: str) -> dict[str, Any]:
    opened = ask(program.visitor(store, None), "results", code=code, secret=secret)
    counting = [each["number"] for each in opened["results"]["students"] if each["is_in_gradebook"]]
    return {"label": opened["homework"]["name_label"], "in the gradebook": counting}


def see_changed_homework(program: Program, store: Store, code: str, secret: str, key: str) -> dict[str, Any]:
    """Come back as the teacher, and as the student with the new code and with the replaced one."""
    client = program.visitor(store, None)
    outline = ask(client, "outline", code=code, secret=secret)["homework"]
    marks = ask(client, "marks", code=code, secret=secret)["csv"].removeprefix("\ufeff")
    old = json.dumps({"code": code, "key": STUDENTS["Begun"]})
    work = ask(client, "record", code=code, key=key)["record"]["work"]
    return {
        "edition": outline["edition"],
        "due": {each["id"]: each["due_at"] for each in outline["items"]},
        "removed": [each["id"] for each in outline["removed"]],
        "work": {str(place): each for place, each in enumerate(work)},
        "marks": next(csv.DictReader(marks.splitlines())),
        "old code": json.loads(client.text("/homework/record.json", old))["error"]["reason"],
    }


def see_homework(program: Program, store: Store, code: str, secret: str) -> dict[str, Any]:
    """Come back to the results and the records. Then answer again, which must not change a first answer."""
    client = program.visitor(store, None)
    opened = ask(client, "results", code=code, secret=secret)
    results, records = opened["results"], {}
    for name, key in STUDENTS.items():
        found = ask(client, "record", code=code, key=key)
        record, due = found["record"], found["record"]["due"]
        records[name] = {key: record[key] for key in ("number", "name", "checks")}
        records[name] |= {"work": dict(enumerate(record["work"])), "due": due and due["phase"]}
        records[name] |= {"room": found["room"]}
    table = ask(client, "csv", code=code, secret=secret)["csv"].removeprefix("\ufeff")
    for address in ("/HOMEWORK/{}", "/homework?code={}", f"/homework/{{}}/{LESSON}", "/homework/{}/lab/copy"):
        client.text(address.format(code))
    ask(
        client,
        "report",
        code=code,
        key=STUDENTS["Begun"],
        item=LESSON,
        answers=answers(program.library.lessons["mine"], 0),
    )
    afterwards = ask(client, "results", code=code, secret=secret)["results"]
    seen = {
        "items": [each["id"] for each in opened["homework"]["items"]],
        "records": records,
        "check": results["check"],
        "rows": {row["name"]: row for row in csv.DictReader(table.splitlines())},
        "opens with": at_least(
            step for each in results["opening"]["order"] for step in each.get("steps", ())
        ),
        "counts": [[option["count"] for option in each["options"]] for each in afterwards["questions"]],
    }
    return json.loads(json.dumps(seen))  # Keys become texts, as in the corpus.
