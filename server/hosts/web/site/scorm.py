"""Packs lessons as a SCORM 1.2 package: a zip with a manifest, and a page that launches each lesson."""

from __future__ import annotations

import hashlib
import os
import re
import time
from collections.abc import Sequence
from difflib import get_close_matches
from pathlib import Path
from tempfile import TemporaryDirectory
from xml.etree.ElementTree import Element, SubElement, indent, tostring
from zipfile import ZIP_DEFLATED, BadZipFile, ZipFile, ZipInfo

from server.hosts.in_browser.attempts import ENDING, points_of
from server.hosts.web.pages import content_policy
from server.hosts.web.site.addresses import Address, relative
from server.hosts.web.site.engine_files import Listing
from server.hosts.web.site.folder import BuildFailed, Files, check_writable
from server.hosts.web.site.pages import SERVERS_OWN, Pages
from server.simulator.cluster.phrases import counted
from server.teaching.lessons.library import Library
from server.teaching.lessons.records import Lesson
from server.teaching.rooms.catalogue import Catalogue

MANIFEST = "imsmanifest.xml"
MARK = b"Made by follow-the-leader build --scorm"
"""The zip's comment, which shows that a later build may replace it."""
NAMESPACES = {
    "xmlns": "http://www.imsproject.org/xsd/imscp_rootv1p1p2",
    "xmlns:adlcp": "http://www.adlnet.org/xsd/adlcp_rootv1p2",
}
"""There's no `schemaLocation`, because the package would then have to hold those schemas."""
TITLE_CHARACTERS_MAX = 200
ONE_GRADE_LESSONS_MAX = 12
"""Lessons with one grade share one record of 4,096 characters. With more, it might not hold their answers."""
NOT_IN_XML = re.compile(r"[\x00-\x1f\ufffe\uffff]")
OWN_LINK = re.compile(r'<a\b[^>]*\bhref="\.\./[^>]*>(.*?)</a>', re.DOTALL)
"""A link to another page of the site, which a package doesn't have."""
POINT_NAMES = {
    "prediction": ("prediction", "predictions"),
    "observation": ("observation", "observations"),
    "choice": ("choice of settings", "choices of settings"),
    "decision": ("decision", "decisions"),
    "task": ("task", "tasks"),
    "quiz": ("quiz", "quizzes"),
}


def choose(library: Library, names: Sequence[str], language: str | None = None) -> list[Lesson]:
    """Return the lessons with these ids, each once. Raises `BuildFailed`."""
    known = {each.id: each for each in library.everything() if each.kind != "interview"}
    for name in names:
        if name in library.of_kind("interview") or name in library.design_cases:
            raise BuildFailed(f"{name} is interview practice. --scorm takes lessons, challenges and outages.")
        if name not in known:
            close = get_close_matches(name, known, 1)
            hint = f"Did you mean {close[0]}?" if close else f"Choose from {', '.join(known)}."
            raise BuildFailed(f"There's no lesson called {name}. {hint}")
        if language not in (None, "en", *library.overlays.get(name, ())):
            raise BuildFailed(f"The lesson {name} has no translation into {language}.")
    return [library.translated(known[name], language) for name in dict.fromkeys(names)]


def describe_points(lesson: Lesson) -> str:
    """Return a line such as `lag: 4 points (3 predictions, 1 quiz)`."""
    points = points_of(lesson)
    parts = [
        f"{points[kind]} {names[points[kind] > 1]}" for kind, names in POINT_NAMES.items() if points[kind]
    ]
    source = "for getting to the end" if ENDING in points else ", ".join(parts)
    return f"{lesson.id}: {counted(points.total(), 'point')} ({source})"


def package(
    catalogue: Catalogue,
    lessons: Sequence[Lesson],
    engine: Files,
    listing: Listing,
    *,
    has_one_grade: bool = False,
) -> Files:
    """Return a package's files. Raises `BuildFailed`."""
    pages = Pages(catalogue, listing, {f"embed/{each.id}" for each in lessons}.__contains__, is_course=True)
    files = engine | {
        name: OWN_LINK.sub(r"\1", content.decode()).encode() if name.endswith(".html") else content
        for name, content in pages.files().items()
        if not name.startswith(".")
    }
    policy = f"{content_policy(plays_own_sound=False)}; frame-src 'self'"
    launchers, about = {}, [_about(each) for each in lessons]
    for lesson, title in _items(lessons, has_one_grade):
        only, launcher = "" if has_one_grade else lesson.id, _launcher(lesson)
        html = pages.render("course.html", title=title, only=only, lessons=about, policy=policy)
        launchers[launcher.file] = relative(SERVERS_OWN.sub("", html), launcher.root).encode()
    return {MANIFEST: manifest(lessons, sorted(files), has_one_grade=has_one_grade)} | launchers | files


def _items(lessons: Sequence[Lesson], has_one_grade: bool) -> list[tuple[Lesson, str]]:
    """Return the lesson that each item is named after, and its title.

    Platforms keep records by these names, so a package that replaces an earlier one must use the same."""
    if has_one_grade:
        return [(lessons[0], ", ".join(each.title for each in lessons))]
    return [(each, each.title) for each in lessons]


def _about(lesson: Lesson) -> dict[str, object]:
    """Return a `PackedLesson` for `static/js/site/course.js`."""
    frame = Address(f"embed/{lesson.id}")
    if lesson.language is not None:
        frame = frame.having("language", lesson.language)
    return {
        "id": lesson.id,
        "title": lesson.title,
        "frame": f"../{frame.file}?{frame.url.partition('?')[2]}",
        "step_characters_max": max(len(step.id) for step in lesson.steps),
    }


def _launcher(lesson: Lesson) -> Address:
    return Address(f"course/{lesson.id}")


def manifest(lessons: Sequence[Lesson], shared: Sequence[str], *, has_one_grade: bool = False) -> bytes:
    """Return a manifest in which each item is a SCO of its own, and depends on the `shared` files."""

    def add_title(parent: Element, title: str) -> None:
        SubElement(parent, "title").text = NOT_IN_XML.sub(" ", title)[:TITLE_CHARACTERS_MAX]

    def add_resource(name: str, kind: str, files: Sequence[str], **more: str) -> Element:
        fields = {"identifier": name, "type": "webcontent", "adlcp:scormtype": kind, **more}
        resource = SubElement(resources, "resource", fields)
        resource.extend([Element("file", href=each) for each in files])
        return resource

    digest = hashlib.sha256(" ".join(each.id for each in lessons).encode()).hexdigest()[:12]
    root = Element("manifest", {"identifier": f"follow-the-leader-{digest}", **NAMESPACES})
    metadata = SubElement(root, "metadata")
    SubElement(metadata, "schema").text = "ADL SCORM"
    SubElement(metadata, "schemaversion").text = "1.2"
    course = SubElement(
        SubElement(root, "organizations", default="course"), "organization", identifier="course"
    )
    add_title(course, lessons[0].title if len(lessons) == 1 else "Follow the Leader")
    resources = SubElement(root, "resources")
    for lesson, title in _items(lessons, has_one_grade):
        name, page = f"sco-{lesson.id}", _launcher(lesson).file
        # Visible is the default, but Open edX lists only the items that say so.
        item = SubElement(
            course, "item", identifier=f"item-{lesson.id}", identifierref=name, isvisible="true"
        )
        add_title(item, title)
        SubElement(add_resource(name, "sco", [page], href=page), "dependency", identifierref="shared")
    add_resource("shared", "asset", shared)
    indent(root)
    return bytes(tostring(root, encoding="UTF-8", xml_declaration=True))


def check(target: Path) -> None:
    """Raise `BuildFailed` unless this names a zip that's new, or that an earlier build has made."""
    if target.suffix.lower() != ".zip":
        raise BuildFailed("--scorm writes one zip file, so give it a name such as homework.zip.")
    check_writable(target.parent)
    if not os.path.lexists(target):
        return
    try:
        with ZipFile(target) as earlier:
            # An archiver keeps the comment when somebody adds a file, so the comment counts them.
            if earlier.comment == _comment(len(earlier.namelist())):
                return
    except (BadZipFile, OSError):
        pass
    raise BuildFailed(f"{target} exists, and build didn't make it. Choose another name.")


def _comment(count: int) -> bytes:
    return b"%s: %d files" % (MARK, count)


def write(target: Path, files: Files) -> None:
    """Write the zip. An earlier one stays until this one is complete. Raises `BuildFailed`."""
    check(target)
    try:
        target.parent.mkdir(parents=True, exist_ok=True)
        with TemporaryDirectory(dir=target.parent) as scratch:
            with ZipFile(draft := Path(scratch) / target.name, "w") as archive:
                archive.comment = _comment(len(files))
                for name, content in files.items():
                    entry = ZipInfo(name, time.localtime()[:6])
                    entry.external_attr = 0o100644 << 16  # The platform's web server must be able to read it.
                    archive.writestr(entry, content, ZIP_DEFLATED)
            draft.replace(target)
    except OSError as problem:
        raise BuildFailed(f"Couldn't write {target}: {problem.strerror}.") from None
