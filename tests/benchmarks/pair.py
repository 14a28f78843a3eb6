#!/usr/bin/env python3
"""Compares `halab pair` with a drill of its result, and with ten times the services and rules.

    pair.py HALAB
"""

import os
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path


def write_stack(folder: Path, count: int) -> None:
    """Writes the tests' Compose stack with `count` more services, each with a job and five rules."""
    shutil.copytree(Path(__file__).resolve().parents[1] / "pairing/inputs/compose", folder, dirs_exist_ok=True)
    for name, key, entry in (
        ("compose.yaml", "services:\n", "  app-{n}:\n    image: example/app\n"),
        ("conf/prometheus.yml", "scrape_configs:\n", "  - job_name: app-{n}\n    static_configs:\n      - targets: ['app-{n}:{n}']\n"),
        ("conf/rules.yml", "    rules:\n", "".join(f"      - alert: Full{{n}}x{k}\n        expr: queue_{{n}} > {k}\n" for k in range(5))),
    ):
        file = folder / name
        file.write_text(file.read_text().replace(key, key + "".join(entry.format(n=7000 + n) for n in range(count))))


def measure(*command: str) -> tuple[int, float, float]:
    """Returns the exit code, the processor time in seconds and the peak memory in MB."""
    process = subprocess.Popen(command, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
    _, status, usage = os.wait4(process.pid, 0)
    return os.waitstatus_to_exitcode(status), usage.ru_utime + usage.ru_stime, usage.ru_maxrss / 1024


def main(halab: str) -> None:
    variants: dict[str, list[str]] = {"one machine": [], "two machines": ["--machine=10.0.0.11", "--machine=10.0.0.12"]}
    for title, flags in variants.items():
        with tempfile.TemporaryDirectory() as small, tempfile.TemporaryDirectory() as large:
            write_stack(Path(small), 20)
            write_stack(Path(large), 200)
            code, seconds, memory = measure(halab, "pair", small, "--apply", *flags)
            large_code, large_seconds, large_memory = measure(halab, "pair", large, "--apply", *flags)
            if code or large_code:
                sys.exit("halab pair has failed")
            print(f"{title}: {seconds:.1f} s, {seconds / measure(halab, 'drill', small)[1]:.2f} of a drill; ten times the "
                  f"input: {large_seconds / seconds:.1f} times the time, {large_memory / memory:.1f} times the memory")


if __name__ == "__main__":
    main(sys.argv[1])
