"""Selects the files that .ci/format, .ci/lint and .ci/compile check.

Only files added since the first release are formatted and linted. Unless all are requested, these are narrowed to the
files that have changed since the commit in .ci/last_full_lint, every file of which has passed the checks.
"""

import argparse
import fnmatch
import os
import re
import subprocess
from collections import defaultdict
from collections.abc import Iterator
from functools import cache
from pathlib import Path

import marker

FIRST_RELEASE = "351ba91"
LAST_FLAT_RELEASE = "7a72ff17"  # the last one before the modules moved into the parts
ROOT = Path(__file__).resolve().parent.parent
PARTS = ("core", "servers", "labs", "deployments")
INCLUDE_DIRS = ("app", "tests", *(f"{top}/{part}" for top in ("engine", "tests") for part in PARTS))
# A change to one of these can cause a finding in any file.
CONFIGURATION = {".clang-format", ".clang-tidy", "tests/.clang-tidy"}


def git(*arguments: str) -> list[str]:
    output = subprocess.run(["git", *arguments], cwd=ROOT, check=True, stdout=subprocess.PIPE, text=True).stdout
    return output.splitlines()


def untracked_files() -> list[str]:
    return git("ls-files", "--others", "--exclude-standard")


def first_release_files() -> set[str]:
    """Returns the current paths of the first release's files. A moved file counts, even if much of it has changed."""
    added = git("diff", "--name-only", "--diff-filter=A", "-M25%", "-l0", FIRST_RELEASE, LAST_FLAT_RELEASE, "--")
    names = set(git("ls-tree", "-r", "--name-only", LAST_FLAT_RELEASE)) - set(added)
    # Later moves are followed commit by commit, because a file may have changed completely before or after its move.
    renames = ("--name-status", "--diff-filter=R", "-M", "-l0")
    for line in git("log", "--reverse", "--format=", *renames, f"{LAST_FLAT_RELEASE}..") + git("diff", *renames, "HEAD"):
        _, source, target = line.split("\t")
        if source in names:
            names.add(target)
    return names


def new_files() -> list[str]:
    """Returns the files added since the first release."""
    old = first_release_files()
    return [name for name in git("ls-files") + untracked_files() if name not in old and (ROOT / name).is_file()]


def changed_files(commit: str | None) -> set[str]:
    """Returns the files that differ from `commit`, by default the one in .ci/last_full_lint. A move is no change."""
    commit = commit or marker.read()
    return set(git("diff", "--name-only", "-M100%", "-l0", "--diff-filter=r", commit, "--") + untracked_files())


def include_edges() -> Iterator[tuple[str, str]]:
    """Yields each C++ file with each path that one of its #include lines may mean."""
    for name in git("ls-files", "--cached", "--others", "--exclude-standard", "*.cpp", "*.h"):
        if not (ROOT / name).is_file():
            continue
        for header in re.findall(r'^#include "(.+?)"', (ROOT / name).read_text(), re.MULTILINE):
            for folder in (os.path.dirname(name), *INCLUDE_DIRS):
                yield name, os.path.normpath(os.path.join(folder, header))


@cache
def include_graph(*, is_reversed: bool) -> defaultdict[str, set[str]]:
    successors: defaultdict[str, set[str]] = defaultdict(set)
    for name, header in include_edges():
        successors[header if is_reversed else name].add(name if is_reversed else header)
    return successors


def reachable(names: set[str], successors: defaultdict[str, set[str]]) -> set[str]:
    found, pending = set(names), list(names)
    while pending:
        added = successors[pending.pop()] - found
        found |= added
        pending += added
    return found


def with_includers(names: set[str]) -> set[str]:
    """Returns the given files and all files that include one of them, directly or through other headers."""
    return reachable(names, include_graph(is_reversed=True))


def with_included(names: set[str]) -> set[str]:
    """Returns the given files and all headers that they include, directly or through other headers."""
    return reachable(names, include_graph(is_reversed=False))


def find_unexplained(skipped: set[str]) -> list[str]:
    """Returns a message for each skipped file that .ci/unlinted.txt does not list, and for each useless row there."""
    messages: list[str] = []
    explained: set[str] = set()
    for row in (ROOT / ".ci/unlinted.txt").read_text().splitlines():
        if not row or row.startswith("#"):
            continue
        patterns, _, reason = row.partition("=>")
        for pattern in patterns.split():
            matches = fnmatch.filter(skipped, pattern)
            explained.update(matches)
            if not matches or not reason.strip():
                messages.append(f".ci/unlinted.txt: {pattern} {'has no reason' if matches else 'matches no skipped file'}")
    return messages + [f"{name}: no linter checks this file. Fix that, or list it with a reason in .ci/unlinted.txt"
                       for name in sorted(skipped - explained)]


def add_arguments(parser: argparse.ArgumentParser) -> None:
    group = parser.add_mutually_exclusive_group()
    group.add_argument("commit", nargs="?", help="check what has changed since this commit; default: .ci/last_full_lint")
    group.add_argument("--all", action="store_true", help="check every file added since the first release")


def select_files(arguments: argparse.Namespace, *, follow_includes: bool) -> list[str]:
    """Returns the files to check for the arguments of add_arguments()."""
    names = new_files()
    if arguments.all:
        return names
    changed = changed_files(arguments.commit)
    if changed & CONFIGURATION:
        return names
    if follow_includes:
        changed = with_includers(changed)
    return [name for name in names if name in changed]
