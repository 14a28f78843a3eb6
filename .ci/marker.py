"""Reads and writes .ci/last_full_lint, which names a commit that has passed format, lint and compile.

Only `.ci/run mark` writes it. A checksum beside the commit reveals an edit by hand, which would excuse unchecked files.
"""

import hashlib
import sys
from pathlib import Path

PATH = Path(__file__).resolve().parent / "last_full_lint"


def format_marker(commit: str) -> str:
    return f"{commit} {hashlib.sha256(f'passed {commit}'.encode()).hexdigest()[:16]}\n"


def read() -> str:
    """Returns the commit. Exits if write() has not written the file."""
    text = PATH.read_text()
    commit = text.partition(" ")[0]
    if text != format_marker(commit):
        sys.exit(".ci/last_full_lint was edited by hand. Restore it, and run `.ci/run mark`.")
    return commit


def write(commit: str) -> None:
    PATH.write_text(format_marker(commit))
