"""The blocks of lessons, interview questions, challenges and outages.

Each block is a class, and a template with the block's name in `templates/blocks/`. To add one, write both and
name it here; `docs/extending.md` has an example.

Conditions are stored as text that is known to compile. Each session compiles its own, because `ever(…)` and
the like keep state. Times are in microseconds of virtual time.
"""

from server.lessons.blocks.block import Block
from server.lessons.blocks.code import ProgramCode
from server.lessons.blocks.decision import Decision
from server.lessons.blocks.drag import Drag
from server.lessons.blocks.focus import Focus
from server.lessons.blocks.follow_ups import FollowUps
from server.lessons.blocks.note import Note
from server.lessons.blocks.poster import Poster
from server.lessons.blocks.questions import Question
from server.lessons.blocks.reflection import Reflection
from server.lessons.blocks.report import Report
from server.lessons.blocks.rubric import Rubric
from server.lessons.blocks.run import Experiment
from server.lessons.blocks.scene import Setup
from server.lessons.blocks.sentences import Sentences
from server.lessons.blocks.task import Task
from server.lessons.blocks.texts import Explain, Senior
from server.lessons.blocks.track import Track
from server.lessons.blocks.tries import Tries
from server.lessons.blocks.whiteboard import Whiteboard
from server.lessons.blocks.your_system import YourSystem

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
