#!/usr/bin/env python3
"""Compares `halab pair` with a drill of its result, and with ten times the input.

    pair.py HALAB

The inputs are a stack with many services and rules, and a prometheus.yml of up to 20,000 lines. The drill runs on the
smaller stack and on the longer file. The exit code is 1 if `pair` takes more than 1.5 times as long as the drill, or
more than twelve times as long for ten times the input.
"""

import os
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Callable
from pathlib import Path

INPUTS = Path(__file__).resolve().parents[1] / "deployments/pairing/inputs"
TWO_MACHINES = ["--machine=10.0.0.11", "--machine=10.0.0.12"]


def write_stack(folder: Path, count: int) -> None:
    """Writes the tests' Compose stack with `count` more services, each with a job and five rules."""
    shutil.copytree(INPUTS / "compose", folder, dirs_exist_ok=True)
    for name, key, entry in (
        ("compose.yaml", "services:\n", "  app-{n}:\n    image: example/app\n"),
        ("conf/prometheus.yml", "scrape_configs:\n", "  - job_name: app-{n}\n    static_configs:\n      - targets: ['app-{n}:{n}']\n"),
        ("conf/rules.yml", "    rules:\n", "".join(f"      - alert: Full{{n}}x{k}\n        expr: queue_{{n}} > {k}\n" for k in range(5))),
    ):
        file = folder / name
        file.write_text(file.read_text().replace(key, key + "".join(entry.format(n=7000 + n) for n in range(count))))


def write_long_file(folder: Path, lines: int) -> None:
    """Writes the tests' Debian server with `lines` more lines in prometheus.yml. Every other job scrapes localhost."""
    shutil.copytree(INPUTS / "debian", folder, dirs_exist_ok=True)
    with (folder / "etc/prometheus/prometheus.yml").open("a") as file:
        for n in range(lines // 100):
            host = f"10.1.0.{n + 1}" if n % 2 else "localhost"
            file.write(f"  - job_name: app-{n}\n    static_configs:\n      - targets:\n          - {host}:{10000 + n}\n")
            file.write("    params:\n      collect:\n" + "".join(f"        # Team {k}\n        - queue_{k}\n" for k in range(47)))


def measure(*command: str) -> tuple[int, float, float]:
    """Returns the exit code, the processor time in seconds and the peak memory in MB."""
    process = subprocess.Popen(command, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
    _, status, usage = os.wait4(process.pid, 0)
    return os.waitstatus_to_exitcode(status), usage.ru_utime + usage.ru_stime, usage.ru_maxrss / 1024


def compare(halab: str, title: str, write: Callable[[Path, int], None], size: int, flags: list[str]) -> bool:
    """Prints the figures for inputs of `size` and of ten times that. Returns whether they are within the limits."""
    with tempfile.TemporaryDirectory() as small, tempfile.TemporaryDirectory() as large:
        write(Path(small), size)
        write(Path(large), 10 * size)
        code, seconds, memory = measure(halab, "pair", small, "--apply", *flags)
        large_code, large_seconds, large_memory = measure(halab, "pair", large, "--apply", *flags)
        drilled, paired_seconds = (large, large_seconds) if write is write_long_file else (small, seconds)
        of_drill = paired_seconds / measure(halab, "drill", drilled)[1]
        undo_code, undo_seconds, _ = measure(halab, "pair", large, "--undo")
        if code or large_code or undo_code:
            sys.exit(f"{title}: halab pair has failed")
        print(f"{title}: {of_drill:.2f} of a drill; {seconds:.1f} s, and for ten times the input "
              f"{large_seconds / seconds:.1f} times the time, {large_memory / memory:.1f} times the memory, "
              f"undo in {undo_seconds:.1f} s", flush=True)
        return of_drill <= 1.5 and large_seconds <= 12 * seconds


def main(halab: str) -> int:
    variants: dict[str, list[str]] = {"one machine": [], "two machines": TWO_MACHINES}
    results = [compare(halab, f"{name}, {machines}", write, size, flags)
               for name, write, size in (("stack", write_stack, 20), ("long file", write_long_file, 2000))
               for machines, flags in variants.items()]
    return 0 if all(results) else 1


if __name__ == "__main__":
    sys.exit(main(sys.argv[1]))
