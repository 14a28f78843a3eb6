"""Makes a pair of a running single server on the machines of guests.sh, with the commands that `halab pair` prints.

    pair_scenario.py compose|debian HALAB PROGRAMS
"""

import os
import re
import shlex
import shutil
import subprocess
import sys
import tempfile
import time
from pathlib import Path

from export_folder import Block, ExportFolder
from export_scenario import FIREWALL, HANG_SECONDS, HERE, HOST, Scenario, report, wait_for

DEBIAN_SERVER = """sudo systemctl mask --runtime prometheus prometheus-alertmanager
sudo apt update && sudo apt install --no-install-recommends prometheus prometheus-alertmanager
sudo systemctl unmask --runtime prometheus prometheus-alertmanager
sudo cp -r etc / && echo cranes 3 | sudo tee /srv/metrics.txt
printf '[Service]\\nExecStart=busybox httpd -f -p 9100 -h /srv\\n[Install]\\nWantedBy=multi-user.target\\n' |
    sudo tee /etc/systemd/system/exporter.service
sudo systemctl enable --now exporter prometheus prometheus-alertmanager"""


class PairScenario(Scenario):
    jobs = '["cranes","high-availability","prometheus"]'
    target_count = 6

    def __init__(self, folder: Path, halab: str, programs: str) -> None:
        super().__init__(ExportFolder(folder), [1, 2], programs)
        self.folder.edit("alertmanager.yml", "pager.example.org", HOST)
        self.command = [halab, "pair", ".", f"--machine={HOST}1", f"--machine={HOST}2", f"--heartbeat=http://{HOST}:8080/"]
        self.summary = self.call_halab()
        ports = re.findall(r"allow TCP ([\d, ]+) and UDP 9094", self.summary)[0].replace(" ", "")
        self.firewall = FIREWALL.replace("9090,9093,9094", f"22,{ports}")

    def call_halab(self, *flags: str) -> str:
        return subprocess.run([*self.command, *flags], cwd=self.folder.path, capture_output=True, text=True, check=True).stderr

    def attempt(self, guest: int, script: str) -> subprocess.CompletedProcess[str]:
        return subprocess.run(["ssh", "-n", f"guest{guest}", f"{'cd mine;' * (guest == 1)} bash -ec {shlex.quote(script)}"],
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, timeout=HANG_SECONDS)

    def copy_folder(self) -> None:
        subprocess.run(["rsync", "-a", f"{self.folder.path}/", "guest1:mine"], check=True)

    def start_single_server(self) -> None:
        self.prepare()
        subprocess.run(["scp", f"{os.environ['GUESTS']}/cache/key", "guest1:.ssh/id_ed25519"], check=True)
        self.run(1, "echo StrictHostKeyChecking no >~/.ssh/config")
        if self.containers:
            image = subprocess.check_output([HERE / "stand_in_image.sh", "-", "busybox", "busybox:1"])
            subprocess.run(["ssh", "guest1", "docker load"], input=image, check=True)
        self.run(1, "docker compose up -d" if self.containers else DEBIAN_SERVER)
        self.wait_for_page("Fog", 0)
        amtool = "docker compose exec alertmanager amtool" if self.containers else "amtool"
        self.run(1, f"{amtool} --alertmanager.url=http://127.0.0.1:9093 silence add alertname=Fog -d 9h -a ops -c fog")
        self.wait_for_page("Flood", len(self.received))

    def query_first(self, query: str) -> str:
        return self.attempt(1, f"curl -s 'http://127.0.0.1:9090/api/v1/query?query={query}'").stdout

    def roll_out(self) -> None:
        past = f"cranes&time={int(time.time()) - 5}"
        samples = self.query_first(past)
        print(self.call_halab("--apply"), flush=True)
        self.copy_folder()
        for text, commands in re.findall(r"^\d+\. (.*)\n((?: {5}.*\n)+)", self.summary, re.MULTILINE):
            guest = 2 if text.startswith(f"On {HOST}2") else 1
            for minutes in re.findall(r"Wait (\d+)m", text):
                time.sleep(60 * int(minutes))
            if "prints nothing" in text:
                wait_for("the first machine's ports", lambda: not self.attempt(guest, commands).stdout)
            else:
                self.run_block(Block(commands, [guest]))
        labels = re.findall(r'"metric":(\{.*?\})', samples)[0]
        wait_for("the old samples", lambda: self.query_first(past) == samples)
        wait_for("the old labels on both", lambda: self.all_answer(9090, "/api/v1/query?query=cranes", labels))
        wait_for("a heartbeat", lambda: self.statuses("Watchdog"))
        report(f"kept the samples of {labels}")


def main(kind: str, halab: str, programs: str) -> int:
    with tempfile.TemporaryDirectory() as parent:
        scenario = PairScenario(shutil.copytree(HERE.parent / "pairing/inputs" / kind, Path(parent, "mine")), halab, programs)
        scenario.start_single_server()
        results = [scenario.play(scenario.roll_out), scenario.play(scenario.cut_power, "ServerDown")]
    print(f"{results.count([])} passed, {len(results) - results.count([])} failed")
    return 1 if any(results) else 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
