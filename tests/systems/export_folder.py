"""Reads the commands of an export's documents, and makes the edits that they describe in prose."""

import re
import textwrap
from dataclasses import dataclass
from pathlib import Path


@dataclass(frozen=True)
class Block:
    text: str
    machines: list[int]  # from the heading above it; empty if there is none


class ExportFolder:
    def __init__(self, path: Path) -> None:
        self.path = path

    def blocks(self, title: str, language: str = "sh") -> list[Block]:
        """Returns the code blocks of a section of README.md or RECIPES.md."""
        documents = (self.path / "README.md").read_text() + (self.path / "RECIPES.md").read_text()
        section = documents.split(f"\n## {title}\n")[1].split("\n## ")[0]
        blocks: list[Block] = []
        machines: list[int] = []
        for heading, kind, text in re.findall(r"^### ([^\n]*)|^```(\w+)\n(.*?)\n```", section, re.MULTILINE | re.DOTALL):
            if heading:
                machines = [int(number) for number in re.findall(r"machine-(\d)", heading)]
            elif kind == language:
                blocks.append(Block(text, machines))
        return blocks

    def edit(self, files: str, pattern: str, replacement: str) -> None:
        """Replaces `pattern` in the files that match the glob `files`. Fails if it is in none."""
        total = 0
        for file in self.path.rglob(files):
            text, count = re.subn(pattern, replacement, file.read_text(), flags=re.MULTILINE)
            file.write_text(text)
            total += count
        if not total:
            raise LookupError(f"no {files} has {pattern}")

    def container_file(self) -> str | None:
        return next((name for name in ("compose.yaml", "start.sh") if (self.path / name).exists()), None)

    def edit_for_tls(self) -> None:
        *web_files, client = self.blocks("Switch on TLS", "yaml")
        self.edit("prometheus.yml", r"^  - static_configs:",
                  "  - " + textwrap.indent(client.text, "    ").lstrip() + "\n    static_configs:")
        self.edit("prometheus.yml", r"^- job_name: .*", "\\g<0>\n" + textwrap.indent(client.text, "  "))
        containers = self.container_file()
        for program, web_file in zip(("prometheus", "alertmanager"), web_files):
            for config in self.path.rglob(f"{program}.yml"):
                config.with_name(f"{program}-web.yml").write_text(web_file.text + "\n")
            if containers:
                self.edit(containers, rf"^(.*)--config.file=/etc/{program}/\S+(.*)",
                          rf"\g<0>\n\1--web.config.file=/etc/{program}/{program}-web.yml\2")
                self.edit(containers, rf"^(.*)/conf:/etc/{program}(.*)", rf"\g<0>\n\1/secrets/{program}:/run/secrets\2")
            else:
                self.edit(f"default/*{program}", '^ARGS="', rf"\g<0>--web.config.file=/etc/prometheus/{program}-web.yml ")
        if containers:
            self.edit(containers, r'(external-url="?http):', r"\1s:")
            return
        secrets = "/etc/prometheus/secrets/alertmanager"
        (self.path / "secrets/alertmanager/http-client.yml").write_text(f"tls_config: {{ca_file: {secrets}/tls.crt}}\n")
        self.edit("amtool.yml", r"http:(.*)", rf"https:\1\nhttp.config.file: {secrets}/http-client.yml")
