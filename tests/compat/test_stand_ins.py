"""The stand-ins for names of 0.2.0 give the results that those gave."""

import gzip
import zlib
from importlib import import_module

from server.lectures.slides.lesson_runs import LessonRuns
from server.lessons.blocks.sentences import Sentences
from server.rooms.catalogue import ours
from server.work import finish


def test_what_is_compressed_can_be_read() -> None:
    deflate = import_module("server.web.deflate")
    lines = deflate.CompressedLines()
    assert gzip.decompress(finish(deflate.gzipped(lines, "a\nb"))) == b"a\nb"
    compressor = deflate.Compressor(lines)
    data = b"".join((*lines.compressed([b"a", b"b"]), compressor.compress(b"c"), compressor.flush()))
    assert zlib.decompress(data, -zlib.MAX_WBITS) == b"a\nb\nc"


def test_a_lesson_knows_the_step_in_which_a_run_began() -> None:
    for lesson in ours().library.lessons.values():
        began = lesson.steps[0]
        for step in lesson.steps:
            began = step if step.setup is not None and step.setup.is_fresh else began
            assert lesson.base(step) is began


def test_a_sentence_has_the_recipe_of_its_stage() -> None:
    library = ours().library
    question = library.find("explain-leader-follower")
    step, block = next((s, b) for s in question.steps for b in s.blocks if isinstance(b, Sentences))
    item = next(each for each in block.items if each.script)
    runs = LessonRuns(library, question)
    assert runs.sentence(step, item).name == runs.stage(f"item:{item.id}").name
