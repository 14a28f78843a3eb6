"""Selects the files that .ci/format and .ci/lint check.

Only files added since the first release are checked. Unless all of them are requested, these are narrowed to the files
that have changed since the commit in .ci/last_full_lint, every file of which has passed both checks.
"""

import argparse
import os
import re
import subprocess
from collections import defaultdict
from pathlib import Path

FIRST_RELEASE = "351ba91"
ROOT = Path(__file__).resolve().parent.parent
INCLUDE_DIRS = ("engine", "app", "tests")
# A change to one of these can cause a finding in any file.
CONFIGURATION = {".clang-format", ".clang-tidy", "tests/.clang-tidy", ".ci/own_code.cpp"}


def git(*arguments: str) -> list[str]:
    output = subprocess.run(["git", *arguments], cwd=ROOT, check=True, stdout=subprocess.PIPE, text=True).stdout
    return output.splitlines()


def untracked_files() -> list[str]:
    return git("ls-files", "--others", "--exclude-standard")


def new_files() -> list[str]:
    """Returns the files added since the first release. A moved file counts as old, even if much of it changed."""
    added = git("diff", "--name-only", "--diff-filter=A", "-M25%", "-l0", FIRST_RELEASE, "--")
    return [name for name in added + untracked_files() if (ROOT / name).is_file()]


def with_includers(names: set[str]) -> set[str]:
    """Returns the given files and all files that include one of them, directly or through other headers."""
    includers: defaultdict[str, set[str]] = defaultdict(set)
    for name in git("ls-files", "*.cpp", "*.h"):
        if not (ROOT / name).is_file():
            continue
        for header in re.findall(r'^#include "(.+?)"', (ROOT / name).read_text(), re.MULTILINE):
            for folder in (os.path.dirname(name), *INCLUDE_DIRS):
                includers[os.path.normpath(os.path.join(folder, header))].add(name)
    found, pending = set(names), list(names)
    while pending:
        users = includers[pending.pop()] - found
        found |= users
        pending += users
    return found


def add_arguments(parser: argparse.ArgumentParser) -> None:
    group = parser.add_mutually_exclusive_group()
    group.add_argument("commit", nargs="?", help="check what has changed since this commit; default: .ci/last_full_lint")
    group.add_argument("--all", action="store_true", help="check every file added since the first release")


def select_files(arguments: argparse.Namespace, *, follow_includes: bool) -> list[str]:
    """Returns the files to check for the arguments of add_arguments()."""
    names = new_files()
    if arguments.all:
        return names
    commit = arguments.commit or (ROOT / ".ci/last_full_lint").read_text().strip()
    changed = set(git("diff", "--name-only", "--no-renames", commit, "--") + untracked_files())
    if changed & CONFIGURATION:
        return names
    if follow_includes:
        changed = with_includers(changed)
    return [name for name in names if name in changed]
