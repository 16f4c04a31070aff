"""The blocks of lessons, interview questions, challenges and outages.

Each block is a class, and a template with the block's name in `templates/blocks/`. To add one, write both and
name it here; `docs/extending.md` has an example.

Conditions are stored as text that is known to compile. Each session compiles its own, because `ever(…)` and
the like keep state. Times are in microseconds of virtual time.
"""

from server.teaching.lessons.blocks.block import Block
from server.teaching.lessons.blocks.code import ProgramCode
from server.teaching.lessons.blocks.decision import Decision
from server.teaching.lessons.blocks.drag import Drag
from server.teaching.lessons.blocks.focus import Focus
from server.teaching.lessons.blocks.follow_ups import FollowUps
from server.teaching.lessons.blocks.note import Note
from server.teaching.lessons.blocks.poster import Poster
from server.teaching.lessons.blocks.questions import Question
from server.teaching.lessons.blocks.reflection import Reflection
from server.teaching.lessons.blocks.report import Report
from server.teaching.lessons.blocks.rubric import Rubric
from server.teaching.lessons.blocks.run import Experiment
from server.teaching.lessons.blocks.scene import Setup
from server.teaching.lessons.blocks.sentences import Sentences
from server.teaching.lessons.blocks.task import Task
from server.teaching.lessons.blocks.texts import Explain, Senior
from server.teaching.lessons.blocks.track import Track
from server.teaching.lessons.blocks.tries import Tries
from server.teaching.lessons.blocks.whiteboard import Whiteboard
from server.teaching.lessons.blocks.your_system import YourSystem

LESSON: dict[str, type[Block]] = {
    "scene": Setup,
    "focus": Focus,
    "predict": Question,
    "do": Task,
    "run": Experiment,
    "try": Tries,
    "drag": Drag,
    "observe": Question,
    "reflect": Reflection,
    "explain": Explain,
    "quiz": Question,
    "poster": Poster,
    "whiteboard": Whiteboard,
    "track": Track,
    "code": ProgramCode,
    "your_system": YourSystem,
    "note": Note,
}
INTERVIEW: dict[str, type[Block]] = {
    **{name: kind for name, kind in LESSON.items() if name not in ("reflect", "whiteboard")},
    "short_answer": Sentences,
    "hides": Sentences,
    "senior": Senior,
    "follow_ups": FollowUps,
    "rubric": Rubric,
}
CHALLENGE = {
    name: kind
    for name, kind in LESSON.items()
    if name not in ("predict", "observe", "reflect", "try", "drag", "your_system", "whiteboard")
}
OUTAGE: dict[str, type[Block]] = {**LESSON, "decide": Decision, "report": Report}
ASSESSMENT = {name: LESSON[name] for name in ("scene", "predict", "run")}

BLOCKS = {
    "lesson": LESSON,
    "interview": INTERVIEW,
    "challenge": CHALLENGE,
    "outage": OUTAGE,
    "practice": LESSON,
    "assessment": ASSESSMENT,
}
"""The blocks that each kind of file can contain, by name."""
