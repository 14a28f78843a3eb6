"""Takes an export through its life on the machines of guests.sh. try_export.sh starts it.

    export_scenario.py TARGET GUESTS HALAB PROGRAMS
"""

import re
import shlex
import subprocess
import sys
import tempfile
import time
from collections import Counter
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from export_folder import Block, ExportFolder
from mock_receiver import start_receiver

HERE = Path(__file__).resolve().parent
HOST = "10.77.0.1"
IMAGES = {"prometheus": "prom/prometheus:v3.5.3", "alertmanager": "prom/alertmanager:v0.33.1"}
HANG_SECONDS = 900
STARTED = time.monotonic()

# Allows SSH from the host, and the ports that README.md names from the other guest. A unit restores it after a boot.
FIREWALL = f"""sudo tee /etc/systemd/system/firewall.service <<END
[Unit]
Before=network-pre.target
Wants=network-pre.target
[Service]
Type=oneshot
ExecStart=iptables -A INPUT -i lo -j ACCEPT
ExecStart=iptables -A INPUT -s {HOST} -p tcp --dport 22 -j ACCEPT
ExecStart=iptables -A INPUT -m conntrack --ctstate ESTABLISHED,RELATED -j ACCEPT
ExecStart=iptables -A INPUT -s {HOST}1,{HOST}2 -p tcp -m multiport --dports 9090,9093,9094 -j ACCEPT
ExecStart=iptables -A INPUT -s {HOST}1,{HOST}2 -p udp --dport 9094 -j ACCEPT
ExecStart=iptables -P INPUT DROP
[Install]
WantedBy=multi-user.target
END
sudo systemctl enable --now firewall"""


def report(text: str) -> None:
    print(f"{time.monotonic() - STARTED:5.0f} s  {text}", flush=True)


def wait_for(what: str, condition: Callable[[], object]) -> None:
    deadline = time.monotonic() + HANG_SECONDS
    while not condition():
        if time.monotonic() > deadline:
            sys.exit(f"FAILED: waited in vain for {what}")
        time.sleep(5)


def control_guest(guest: int, *actions: str) -> None:
    for action in actions:
        subprocess.run(["guest", action, str(guest)], check=True)


class Scenario:
    firewall = FIREWALL
    jobs = '["servers"]'
    target_count = 4

    def __init__(self, folder: ExportFolder, guests: list[int], programs: str) -> None:
        self.folder, self.guests, self.programs = folder, guests, programs
        self.containers = folder.container_file()
        self.scheme = "http"
        self.received = start_receiver(HOST, 8080)

    def attempt(self, guest: int, script: str) -> subprocess.CompletedProcess[str]:
        """Runs `script` in the guest's copy of the export. Debian's README asks for a root shell."""
        shell = "bash" if self.containers else "sudo bash"
        return subprocess.run(["ssh", "-n", f"guest{guest}", f"cd pair && {shell} -ec {shlex.quote(script)}"],
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, timeout=HANG_SECONDS)

    def run(self, guest: int, script: str) -> None:
        report(f"guest{guest}$ {script.splitlines()[0]}")
        result = self.attempt(guest, script)
        if result.returncode != 0:
            sys.exit(f"{result.stdout}\nFAILED with exit code {result.returncode}")

    def run_block(self, block: Block) -> None:
        with ThreadPoolExecutor() as pool:
            list(pool.map(lambda guest: self.run(guest, block.text), block.machines or self.guests))

    def run_section(self, title: str) -> None:
        for block in self.folder.blocks(title):
            self.run_block(block)

    def copy_folder(self) -> None:
        for guest in self.guests:
            subprocess.run(["rsync", "-a", f"{self.folder.path}/", f"guest{guest}:pair"], check=True)

    def all_answer(self, port: int, path: str, expected: str) -> bool:
        """Returns whether both servers of the kind with this default port have `expected` in their response."""
        servers = ([(1, f"127.0.0.1:{port}"), (1, f"127.0.0.1:{port + 1}")] if len(self.guests) == 1 else
                   [(guest, f"{HOST}{guest}:{port}") for guest in self.guests])
        return all(expected in self.attempt(guest, f"curl -skm 60 '{self.scheme}://{address}{path}'").stdout
                   for guest, address in servers)

    def statuses(self, alert: str, since: int = 0) -> list[str]:
        return [item.status for item in self.received[since:] if item.alert == alert]

    def wait_for_page(self, alert: str, since: int) -> None:
        wait_for(f"a notification for {alert}", lambda: "firing" in self.statuses(alert, since))

    def wait_until_healthy(self) -> None:
        query = "/api/v1/query?query=sum(up)%2Bsum(alertmanager_cluster_members)"
        wait_for("four servers and one cluster", lambda: self.all_answer(9090, query, f'"{self.target_count + 4}"'))
        wait_for("the end of ServerDown", lambda: self.all_answer(9093, "/api/v2/alerts?filter=alertname=ServerDown", "[]\n"))

    def prepare(self) -> None:
        self.copy_folder()
        self.run_block(Block(self.firewall, []))
        self.run_block(Block("echo 'APT::Get::Assume-Yes true;' | sudo tee /etc/apt/apt.conf.d/yes", []))
        if not self.containers:
            return
        self.run_block(Block("sudo systemctl enable --now docker", []))
        self.load_images("docker load")

    def load_images(self, command: str) -> None:
        for program, image in IMAGES.items():
            archive = subprocess.check_output([HERE / "stand_in_image.sh", self.programs, program, image])
            for guest in self.guests:
                subprocess.run(["ssh", f"guest{guest}", command], input=archive, check=True)

    def install(self) -> None:
        self.run_section("Install")
        self.wait_until_healthy()
        self.wait_for_page("Fog", 0)
        self.run(1, self.folder.blocks("Silence an alert")[0].text.replace("NAME", "Fog"))

    def verify(self) -> None:
        for block in self.folder.blocks("Verify"):
            since = len(self.received)
            if "port-forward" in block.text:  # never ends
                continue
            if "poweroff" in block.text:
                self.attempt(block.machines[0], block.text)  # may end the connection
                self.survive_without(block.machines[0])
                continue
            self.run_block(block)
            for alert in re.findall(r"alertname=\"?(\w+)", block.text):
                self.wait_for_page(alert, since)
            if re.search(r" stop prometheus(-2)?$|prometheus --replicas=1", block.text):
                self.wait_for_page("ServerDown", since)
            elif re.search(" start |--replicas=2", block.text):
                self.wait_until_healthy()
        wait_for("each receiver", lambda: {item.receiver for item in self.received} == {"pager", "chat", "heartbeat"})

    def reload(self) -> None:
        self.folder.edit("rules.yml", r"\Z", "  - {record: added, expr: count(up)}\n")
        self.copy_folder()
        self.run_section("Reload")
        wait_for("the new rule", lambda: self.all_answer(9090, "/api/v1/rules", '"added"'))

    def switch_on_tls(self) -> None:
        certificate, *steps, query = self.folder.blocks("Switch on TLS")
        subprocess.run(["sh", "-ec", certificate.text], cwd=self.folder.path, check=True, capture_output=True)
        self.folder.edit_for_tls()
        if self.containers:
            subprocess.run(["sh", "-ec", steps[0].text], cwd=self.folder.path, check=True)
        self.copy_folder()
        for guest in self.guests:
            self.run(guest, steps[1].text if self.containers else f"./apply.sh machine-{guest}")
        self.scheme = "https"
        self.wait_until_healthy()
        self.run(1, query.text)
        self.run_section("Reload")

    def upgrade(self) -> None:
        """The guests have no newer release: the images get a new tag, and apt finds nothing."""
        if self.containers:
            for image in IMAGES.values():
                self.run_block(Block(f"docker tag {image} {image}-next", []))
                self.folder.edit(self.containers, image, f"{image}-next")
            self.copy_folder()
        for guest in self.guests:
            self.run(guest, self.folder.blocks("Upgrade")[0].text.replace("MACHINE", f"machine-{guest}"))
            self.wait_until_healthy()

    def remove_and_install(self) -> None:
        self.run_section("Remove")
        self.run_section("Install")

    def reboot(self) -> None:
        for guest in self.guests:
            self.run(guest, "touch /dev/shm/old-boot")
            self.attempt(guest, "sudo systemctl reboot")
            wait_for("the reboot", lambda: self.attempt(guest, "test ! -e /dev/shm/old-boot").returncode == 0)
            self.wait_until_healthy()

    def cut_power(self) -> None:
        for guest in self.guests:
            control_guest(guest, "off")
            self.survive_without(guest)

    def survive_without(self, guest: int) -> None:
        """A new alert must get from the other machine's Prometheus to the receiver."""
        report(f"guest{guest} is off")
        self.wait_for_page("ServerDown", len(self.received))
        control_guest(guest, "off", "on", "wait")
        self.wait_until_healthy()

    def play(self, stage: Callable[[], None], *allowed_pages: str) -> list[str]:
        """Runs one stage, prints its notifications, and returns what went wrong."""
        since = len(self.received)
        stage()
        self.wait_until_healthy()
        self.wait_for_page("Flood", len(self.received))
        counts = Counter(item.alert for item in self.received[since:] if item.status == "firing")
        problems = [f"false page for {alert}" for alert in counts.keys() - {"Flood", "Watchdog", *allowed_pages}]
        if "resolved" in self.statuses("Flood", since):
            problems.append("Flood was falsely resolved")
        if not self.all_answer(9090, "/api/v1/label/job/values", self.jobs):
            problems.append("a server has run with the jobs of another configuration")
        if not self.all_answer(9093, "/api/v2/silences", '"active"'):
            problems.append("the silence is lost")
        report(f"== {stage.__name__}: {', '.join(problems) or 'passed'}. Notifications: {dict(counts)}")
        return problems


class KubernetesScenario(Scenario):
    """Runs the commands on the host, which has kubectl and routes to the pods."""

    def attempt(self, guest: int, script: str) -> subprocess.CompletedProcess[str]:
        return subprocess.run(["bash", "-ec", f"PATH={self.programs}:$PATH\n{script}"], cwd=self.folder.path,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, timeout=HANG_SECONDS)

    def run_block(self, block: Block) -> None:
        self.run(0, block.text)

    def copy_folder(self) -> None:
        """Only the host reads the folder."""

    def all_answer(self, port: int, path: str, expected: str) -> bool:
        pod = f"/api/v1/namespaces/monitoring/pods/{'prometheus' if port == 9090 else 'alertmanager'}"
        return all(expected in self.attempt(0, f"kubectl get --raw '{pod}-{number}:{port}/proxy{path}'").stdout
                   for number in (1, 2))

    def prepare(self) -> None:
        self.load_images("sudo ctr --namespace k8s.io images import -")


def main(target: str, guest_count: str, halab: str, programs: str) -> int:
    guests = list(range(1, int(guest_count) + 1))
    has_machines = len(guests) > 1 and target != "kubernetes"
    with tempfile.TemporaryDirectory() as folder:
        subprocess.run([halab, "export", str(HERE / "export_input"), f"--target={target}", f"--output={folder}",
                        f"--notifications=http://{HOST}:8080/", f"--heartbeat=http://{HOST}:8080/",
                        *(f"--machine={HOST}{guest}" for guest in guests if has_machines)], check=True)
        scenario = (KubernetesScenario if target == "kubernetes" else Scenario)(ExportFolder(Path(folder)), guests, programs)
        scenario.prepare()
        # ServerDown is true while one machine waits for the installation or the TLS of the other.
        waiting = ["ServerDown"] if len(guests) > 1 else []
        results = [scenario.play(scenario.install, "Fog", *waiting),
                   scenario.play(scenario.verify, "TryIt", "TryAgain", "Example", "ServerDown"),
                   scenario.play(scenario.reload)]
        if target != "kubernetes":
            results += [scenario.play(scenario.switch_on_tls, "ServerDown"), scenario.play(scenario.upgrade)]
        results.append(scenario.play(scenario.remove_and_install, *waiting))
        if target != "kubernetes":
            results.append(scenario.play(scenario.reboot, *waiting))
        if len(guests) > 1:
            results.append(scenario.play(scenario.cut_power, "ServerDown"))
    print(f"{results.count([])} passed, {len(results) - results.count([])} failed")
    return 1 if any(results) else 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
