"""Remembers in the build folder which inputs have passed a check, so that a run after a fix repeats only the rest."""

import hashlib
from collections.abc import Iterable
from functools import cache
from pathlib import Path

from build_commands import BUILD_DIR
from file_selection import ROOT

FOLDER = BUILD_DIR / "passed-checks"


@cache
def hash_file(name: str) -> bytes:
    """Returns the hash of the file as it was when first asked for, which is before it is checked."""
    path = ROOT / name
    return hashlib.sha256(path.read_bytes()).digest() if path.is_file() else b""


def receipt_for(inputs: Iterable[str]) -> Path:
    """Returns the file that exists if a check of these files has passed. They include the checking script."""
    FOLDER.mkdir(exist_ok=True)
    return FOLDER / hashlib.sha256(b"".join(name.encode() + hash_file(name) for name in sorted(inputs))).hexdigest()
