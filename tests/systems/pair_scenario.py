"""Takes a running single server through its life as a pair on the machines of guests.sh, with the commands that
`halab pair` prints: the rollout, later changes, boots with a late address after a power cut, and the undo.

    pair_scenario.py compose|debian|units HALAB PROGRAMS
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

EXPORTER = """echo cranes 3 | sudo tee /srv/metrics.txt
printf '[Service]\\nExecStart=busybox httpd -f -p PORT -h /srv\\n[Install]\\nWantedBy=multi-user.target\\n' |
    sudo tee /etc/systemd/system/exporter-PORT.service
sudo systemctl enable --now exporter-PORT"""

DEBIAN_SERVER = """sudo systemctl mask --runtime prometheus prometheus-alertmanager
sudo apt update && sudo apt install --no-install-recommends prometheus prometheus-alertmanager
sudo systemctl unmask --runtime prometheus prometheus-alertmanager
sudo cp -r etc /"""

# The layout of the upstream archives: programs, configuration and data in one folder.
UNITS_SERVER = """sudo useradd --system --user-group monitor
sudo install -d -o monitor /opt/prometheus/data /opt/prometheus/silences
sudo cp ~/programs/* /opt/prometheus && sudo cp systemd/* /etc/systemd/system"""

# As with a VPN, the address comes after the servers have started.
LATE_ADDRESS = """device=$(ip -o address show to ADDRESS | cut -d' ' -f2)
sudo rm /etc/systemd/network/guest*.network
sudo systemctl mask systemd-networkd-wait-online.service
sudo tee /etc/systemd/system/late-address.service <<END
[Unit]
After=docker.service prometheus.service alertmanager.service prometheus-alertmanager.service
[Service]
Type=oneshot
ExecStart=sleep 45
ExecStart=ip link set $device up
ExecStart=ip address add ADDRESS/24 dev $device
[Install]
WantedBy=multi-user.target
END
sudo systemctl enable late-address"""

# True for 15 minutes after an Alertmanager has tried to notify while its machine had no address.
GAVE_UP = "AlertmanagerCannotNotify"

LATER_SERVICE = """  later:
    restart: unless-stopped
    image: busybox:1
    command: sh -c 'echo tugs 2 >/tmp/metrics.txt; exec httpd -f -p 9101 -h /tmp'
"""


class PairScenario(Scenario):
    jobs = '["cranes","high-availability",'
    target_count = 6

    def __init__(self, kind: str, folder: Path, halab: str, programs: str) -> None:
        super().__init__(ExportFolder(folder), [1, 2], programs)
        self.kind, self.halab = kind, halab
        self.configuration = next(folder.rglob("prometheus.yml")).parent
        self.installed = {"compose": "conf", "debian": "/etc/prometheus", "units": "/opt/prometheus"}[kind]
        self.firewall = FIREWALL.replace("9090,9093,9094", "22,9090,9093,9094,9100,9101")
        secrets = "/etc/alertmanager/secrets" if self.containers else f"{self.installed}/secrets"
        self.folder.edit("alertmanager.yml", "url: .*", f"url_file: {secrets}/pager")
        self.folder.edit("prometheus.yml", r"\[rules.yml\]", "[rules.yml, 'more/*.yml']")
        self.write("secrets/pager", f"http://{HOST}:8080/")
        self.write("more/spare.yml", "groups:\n  - name: spare\n    rules:\n      - {record: spare, expr: vector(1)}\n")
        if kind == "compose":
            self.folder.edit("compose.yaml", "conf/alertmanager.yml:/etc/alertmanager/alertmanager.yml", "conf:/etc/alertmanager")
        if kind == "units":
            for old, new in (("/srv/prometheus/?", "/opt/prometheus/data"), ("/srv/alertmanager/?", "/opt/prometheus/silences"),
                             ("/usr/local/bin|/etc/prometheus", "/opt/prometheus"),
                             ("--storage.path", "--web.listen-address=127.0.0.1:9093 --storage.path")):
                self.folder.edit("*.service", old, new)

    def write(self, name: str, text: str) -> None:
        (self.configuration / name).parent.mkdir(exist_ok=True)
        (self.configuration / name).write_text(text)

    def attempt(self, guest: int, script: str) -> subprocess.CompletedProcess[str]:
        return subprocess.run(["ssh", "-n", f"guest{guest}", f"{'cd mine;' * (guest == 1)} bash -ec {shlex.quote(script)}"],
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, timeout=HANG_SECONDS)

    def copy_folder(self) -> None:
        subprocess.run(["rsync", "-rc", "--delete", f"{self.folder.path}/", "guest1:mine"], check=True)

    def install_configuration(self) -> None:
        """Does what the owner does after an edit. The servers can read the secrets only through their group."""
        self.copy_folder()
        if not self.containers:
            source = self.configuration.relative_to(self.folder.path)
            self.run(1, f"sudo rm -rf {self.installed}/more && sudo cp -r {source}/. {self.installed}")
        group = {"compose": "nogroup", "debian": "prometheus", "units": "monitor"}[self.kind]
        self.run(1, f"sudo chgrp {group} {self.installed}/secrets/* && sudo chmod 640 {self.installed}/secrets/*")

    def upload_programs(self) -> None:
        programs = Path(self.programs)
        self.run(1, "mkdir ~/programs")
        for name in ("prometheus", "promtool", "prometheus-alertmanager", "amtool"):
            subprocess.run(["scp", programs / name, f"guest1:programs/{name.removeprefix('prometheus-')}"], check=True)
        for guest in self.guests:  # Debian's build reads its default templates from the disk
            subprocess.run(["rsync", "-r", "--rsync-path=sudo rsync", programs.parent / "share/prometheus",
                            f"guest{guest}:/usr/share"], check=True)

    def start_single_server(self) -> None:
        self.prepare()
        subprocess.run(["scp", f"{os.environ['GUESTS']}/cache/key", "guest1:.ssh/id_ed25519"], check=True)
        self.run(1, "echo StrictHostKeyChecking no >~/.ssh/config")
        if self.containers:
            image = subprocess.check_output([HERE / "stand_in_image.sh", "-", "busybox", "busybox:1"])
            subprocess.run(["ssh", "guest1", "docker load"], input=image, check=True)
        else:
            if self.kind == "units":
                self.upload_programs()
            self.run(1, EXPORTER.replace("PORT", "9100") + "\n" + (UNITS_SERVER if self.kind == "units" else DEBIAN_SERVER))
        self.install_configuration()
        alertmanager = "prometheus-alertmanager" if self.kind == "debian" else "alertmanager"
        self.run(1, "docker compose up -d" if self.containers else f"sudo systemctl enable --now prometheus {alertmanager}")
        self.wait_for_page("Fog", 0)
        amtool = {"compose": "docker compose exec alertmanager amtool", "units": "/opt/prometheus/amtool"}.get(self.kind, "amtool")
        self.run(1, f"{amtool} --alertmanager.url=http://127.0.0.1:9093 silence add alertname=Fog -d 9h -a ops -c fog")
        self.wait_for_page("Flood", len(self.received))

    def query_first(self, query: str) -> str:
        return self.attempt(1, f"curl -s 'http://127.0.0.1:9090/api/v1/query?query={query}'").stdout

    def follow_pair(self, *flags: str) -> None:
        """Applies a patch, and runs its steps."""
        summary = subprocess.run([self.halab, "pair", ".", "--apply", *flags], cwd=self.folder.path, capture_output=True,
                                 text=True).stderr
        print(summary, flush=True)
        self.copy_folder()
        steps = re.findall(r"^\d+\. (.*)\n((?: {5}.*\n)+)", summary, re.MULTILINE)
        if not steps:
            sys.exit("FAILED: there are no steps")
        for text, commands in steps:
            guests = [2] if text.startswith(f"On {HOST}2") else self.guests if text.startswith("On both") else [1]
            for minutes in re.findall(r"Wait (\d+)m", text):
                time.sleep(60 * int(minutes))
            if "prints nothing" in text:
                wait_for("the first machine's ports", lambda: not self.attempt(2, commands).stdout)
            else:
                self.run_block(Block(commands, guests))

    def roll_out(self) -> None:
        self.past = f"cranes&time={int(time.time()) - 5}"
        self.samples = self.query_first(self.past)
        self.follow_pair(f"--machine={HOST}1", f"--machine={HOST}2", f"--heartbeat=http://{HOST}:8080/")
        labels = re.findall(r'"metric":(\{.*?\})', self.samples)[0]
        wait_for("the old samples", lambda: self.query_first(self.past) == self.samples)
        wait_for("the old labels on both", lambda: self.all_answer(9090, "/api/v1/query?query=cranes", labels))
        wait_for("a heartbeat", lambda: self.statuses("Watchdog"))
        self.wait_for_page("PairTest", 0)
        report(f"kept the samples of {labels}")

    def change_receiver_and_delete_rule(self) -> None:
        self.folder.edit("alertmanager.yml", r"(name|receiver): pager", r"\1: duty")
        self.folder.edit("alertmanager.yml", "secrets/pager", "secrets/duty")
        self.write("secrets/duty", f"http://{HOST}:8080/")
        (self.configuration / "more/spare.yml").unlink()
        self.install_configuration()
        self.run(1, "sh pair.sh sync")
        since = len(self.received)
        wait_for("the new receiver", lambda: any(item.receiver == "duty" for item in self.received[since:]))
        if any('"spare"' in self.attempt(guest, f"curl -s {HOST}{guest}:9090/api/v1/rules").stdout for guest in self.guests):
            sys.exit("FAILED: the deleted rule still runs")

    def add_target(self) -> None:
        """Adds it as the owner always did, so that only the first machine reaches it until `halab pair` repairs that."""
        if self.containers:
            self.folder.edit("compose.yaml", r"^services:\n", r"\g<0>" + LATER_SERVICE)
        else:
            self.run(1, EXPORTER.replace("PORT", "9101"))
        self.folder.edit("prometheus.yml", r"^scrape_configs:\n", r"\g<0>  - job_name: later\n    metrics_path: /metrics.txt\n"
                         f"    static_configs:\n      - targets: ['{'later' if self.containers else 'localhost'}:9101']\n")
        if "halab pair" not in subprocess.run([self.halab, "check", "."], cwd=self.folder.path, capture_output=True, text=True).stdout:
            sys.exit("FAILED: halab check does not notice the target")
        self.follow_pair()
        self.target_count += 1

    def cut_power_and_boot_late(self) -> None:
        for guest in self.guests:
            self.run(guest, LATE_ADDRESS.replace("ADDRESS", f"{HOST}{guest}") + "\nsync")
        self.cut_power()

    def undo(self) -> list[str]:
        since = len(self.received)
        self.follow_pair("--undo")
        wait_for("three targets", lambda: '"3"' in self.query_first("count(up)") and '"3"' in self.query_first("sum(up)"))
        wait_for("the old samples", lambda: self.query_first(self.past) == self.samples)
        for _ in range(5):  # longer than the `for` of ServerDown
            self.wait_for_page("Flood", len(self.received))
        problems = [f"false page for {alert}" for alert in
                    {item.alert for item in self.received[since:] if item.status == "firing"} - {"Flood", "Watchdog", GAVE_UP}]
        if "resolved" in self.statuses("Flood", since):
            problems.append("Flood was falsely resolved")
        if "high-availability" in self.attempt(1, "curl -s 127.0.0.1:9090/api/v1/rules").stdout:
            problems.append("the pair's rules still run")
        if self.attempt(2, "pgrep -f 'config[.]file' || sudo find /opt /etc/prometheus /home -name duty | grep .").returncode == 0:
            problems.append("a server or a secret is left on the second machine")
        report(f"== undo: {', '.join(problems) or 'passed'}")
        return problems


def main(kind: str, halab: str, programs: str) -> int:
    with tempfile.TemporaryDirectory() as parent:
        scenario = PairScenario(kind, shutil.copytree(HERE.parent / "pairing/inputs" / kind, Path(parent, "mine")), halab, programs)
        scenario.start_single_server()
        results = [scenario.play(scenario.roll_out, "PairTest"),
                   scenario.play(scenario.change_receiver_and_delete_rule, "PairTest"),
                   scenario.play(scenario.add_target),
                   scenario.play(scenario.cut_power_and_boot_late, "ServerDown", GAVE_UP),
                   scenario.undo()]
    print(f"{results.count([])} passed, {len(results) - results.count([])} failed")
    return 1 if any(results) else 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
