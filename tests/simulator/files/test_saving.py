"""Files that can't be written, or are too large to read."""

import errno
import tracemalloc
from pathlib import Path

import pytest

from server.__main__ import main
from server.simulator.files.text import UnreadableFile, load_text


@pytest.mark.parametrize("command", ["lessons new 32-other", "lessons translate de 31-mine.md"])
def test_a_full_disk_gets_one_line_and_loses_nothing(command, tmp_path, monkeypatch, capsys):
    def files():
        return {path: path.read_bytes() for path in tmp_path.rglob("*") if path.is_file()}

    def run_out_of_space(path, *_, **__):
        path.write_bytes(b"")
        raise OSError(errno.ENOSPC, "No space left on device")

    monkeypatch.chdir(tmp_path)
    assert main(["lessons", "new", "31-mine"]) == main(["lessons", "translate", "de", "31-mine.md"]) == 0
    before = files()
    monkeypatch.setattr(Path, "write_text", run_out_of_space)
    assert main(command.split()) == 2
    (line,) = capsys.readouterr().err.splitlines()
    assert line.startswith("Couldn't write ")
    assert files() == before


def test_a_file_that_is_too_large_is_not_read(tmp_path):
    (path := tmp_path / "history.json").write_bytes(bytes(2**23 + 1))
    tracemalloc.start()
    try:
        with pytest.raises(UnreadableFile, match="The limit is 8 MiB"):
            load_text(path, 2**23)
        assert tracemalloc.get_traced_memory()[1] < 2**22
    finally:
        tracemalloc.stop()
