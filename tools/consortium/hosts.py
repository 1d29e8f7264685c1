"""The hosts of a consortium on one machine. Each has a network namespace with its own address,
and a folder that stands for its disk. A bridge in another namespace connects them. This machine's
own network is not touched."""

from __future__ import annotations

import dataclasses
import json
import pathlib
import shutil
import signal
import subprocess
import time
from collections.abc import Callable
from typing import Any

READY_S = 60
JOINED_S = 120
FOLLOW_S = 10  # until a node has what another one has acknowledged


class Failed(Exception):
    """Something did not hold."""


def expect(held: object, what: str) -> None:
    if not held:
        raise Failed(what)


def wait_for(what: str, seconds: float, probe: Callable[[], Any]) -> Any:
    """The first true value of probe()."""
    deadline = time.monotonic() + seconds
    while True:
        value = probe()
        if value:
            return value
        expect(time.monotonic() < deadline, f"{what}: not within {seconds:.0f} s")
        time.sleep(0.1)


def run(*command: object) -> str:
    done = subprocess.run(
        [str(part) for part in command], capture_output=True, text=True, check=False
    )
    words = " ".join(str(part) for part in command)
    expect(done.returncode == 0, f"{words}: exit {done.returncode}\n{done.stdout}{done.stderr}")
    return done.stdout


class Host:
    """One institution's machine. Paths are those of the package, below `disk`."""

    def __init__(self, name: str, address: str, disk: pathlib.Path) -> None:
        self.name = name
        self.address = address
        self.disk = disk
        self.settings = disk / "etc/baolian"
        self.data = disk / "var/lib/baolian"
        self.people = disk / "home"  # stands for the computers of the staff: genesis file and profiles
        self.backups = disk.with_name(f"{name}-backups")  # on another machine
        self.backup = self.backups  # the newest one in that folder
        self.node_log = disk / "node.log"
        self.process: subprocess.Popen[bytes] | None = None

    @property
    def config(self) -> pathlib.Path:
        """Where `keys new` makes it, until the node is configured."""
        new = self.settings / "nodes" / self.name / "node.toml"
        return new if new.exists() else self.settings / "node.toml"

    def command(self, *arguments: object) -> list[str]:
        """A command in this host's network. The first argument is a program of the package."""
        program, *rest = arguments
        return ["ip", "netns", "exec", self.name, str(self.disk / "usr/bin" / str(program)), *map(str, rest)]

    def start(self, *options: str) -> None:
        with open(self.node_log, "ab") as log:
            self.process = subprocess.Popen(
                self.command("baoliand", "--config", self.config, *options),
                stdout=log,
                stderr=log,
            )

    def stop(self) -> None:
        """Ends the node as the service does."""
        self.expect_running()
        assert self.process
        self.process.send_signal(signal.SIGTERM)
        code = self.process.wait(timeout=120)
        self.process = None
        expect(code == 0, f"the node of {self.name} ended with {code}: {self.log()}")

    def restart(self, between: Callable[[], Any] = lambda: None) -> None:
        """`between` runs while the node is stopped."""
        self.stop()
        between()
        self.start()

    def back_up(self) -> None:
        """The passphrase is kept in another place."""
        made = self.tool("backup", "--config", self.config, "--to", self.backups)
        self.backup = pathlib.Path(made["backup"])
        shutil.copy(self.settings / "passphrase", self.backups / "passphrase")

    def lose_disk(self) -> None:
        """The power fails as well."""
        self.kill()
        shutil.rmtree(self.settings)
        shutil.rmtree(self.data)

    def restore(self) -> None:
        """To a new disk. The consensus log and the chain are in no backup."""
        self.tool("restore", self.backup, "--to", self.settings, "--data", self.data)
        shutil.copy(self.backups / "passphrase", self.settings)

    def resume(self, profile: str) -> None:
        """After a restore: staff accept the list of what to enter again, once the node has caught up."""
        file = self.people / f"profiles/{self.name}-{profile}.json"

        def answer(*options: str) -> Any:
            command = self.command("baolian", "--json", "--profile", file, "node", "resume", *options)
            return json.loads(subprocess.run(command, capture_output=True, text=True, check=False).stdout or "{}")

        def is_accepted() -> bool:
            shown = answer()
            return "fingerprint" in shown and bool(answer("--accept", shown["fingerprint"]).get("was_paused"))

        wait_for(f"{self.name} ends its recovery", JOINED_S, is_accepted)

    def kill(self) -> None:
        if self.process:
            self.process.kill()
            self.process.wait()
            self.process = None

    def join(self) -> None:
        """Starts a node that has lost its chain, and waits until it has all blocks."""
        said = self.node_log.stat().st_size
        self.start("--join")

        def has_joined() -> bool:
            self.expect_running()
            return b"joined: block" in self.node_log.read_bytes()[said:]

        wait_for(f"{self.name} has joined", JOINED_S, has_joined)

    def expect_running(self) -> None:
        ended = self.process is None or self.process.poll() is not None
        expect(not ended, f"the node of {self.name} has ended: {self.log()}")

    def log(self) -> str:
        """Its end."""
        text = self.node_log.read_text(errors="replace") if self.node_log.exists() else ""
        return "\n".join(text.splitlines()[-12:])

    def ask(self, profile: str, *arguments: object) -> Any:
        """A command of a member of the staff, such as "adjuster"; its JSON answer."""
        file = self.people / f"profiles/{self.name}-{profile}.json"
        return json.loads(run(*self.command("baolian", "--json", "--profile", file, *arguments)))

    def tool(self, *arguments: object) -> Any:
        """A command on this host's files; its JSON answer."""
        return json.loads(run(*self.command("baolian", "--json", *arguments)))

    def status(self) -> dict[str, Any]:
        """Empty while the node does not answer."""
        file = self.people / f"profiles/{self.name}-system.json"
        question = self.command("baolian", "--json", "--timeout-ms", 5000, "--profile", file, "node", "status")
        done = subprocess.run(question, capture_output=True, text=True, check=False)
        return dict(json.loads(done.stdout)) if done.returncode == 0 else {}

    def institution(self) -> str:
        profile = json.loads((self.people / f"profiles/{self.name}-system.json").read_text())
        return str(profile["institution"])


@dataclasses.dataclass
class Claim:
    """One that was paid, with all its operations until then: height, place in the block, what happened."""

    id: str
    hospital: str
    operations: list[tuple[int, int, str]]


class Consortium:
    """All hosts. `folder` holds their disks."""

    def __init__(self, folder: pathlib.Path, package: pathlib.Path) -> None:
        self.folder = folder
        self.package = package
        self.hosts: dict[str, Host] = {}
        self.product = ""
        self.claims: list[Claim] = []  # of all steps
        # `ip netns` keeps its list in /run. A list of our own ends with this process.
        run("mount", "-t", "tmpfs", "tmpfs", "/run")
        run("ip", "netns", "add", "switch")
        run("ip", "-n", "switch", "link", "add", "bridge", "type", "bridge")
        run("ip", "-n", "switch", "link", "set", "bridge", "up")
        self.mail = folder / "mail"  # all that the institutions exchange
        self.mail.mkdir()

    def add_host(self, name: str, address: str) -> Host:
        run("ip", "netns", "add", name)
        run("ip", "-n", "switch", "link", "add", name, "type", "veth", "peer", "name", "eth0", "netns", name)
        run("ip", "-n", "switch", "link", "set", name, "master", "bridge", "up")
        run("ip", "-n", name, "address", "add", f"{address}/24", "dev", "eth0")
        run("ip", "-n", name, "link", "set", "eth0", "up")
        run("ip", "-n", name, "link", "set", "lo", "up")
        host = Host(name, address, self.folder / name)
        run("dpkg-deb", "-x", self.package, host.disk)
        self.hosts[name] = host
        return host

    def __getitem__(self, name: str) -> Host:
        return self.hosts[name]

    def running(self) -> list[Host]:
        return [host for host in self.hosts.values() if host.process]

    def ask(self, profile: str, *arguments: object) -> Any:
        """A command of a person, such as "insurer-a-adjuster", on the host of the institution."""
        name, _, person = profile.rpartition("-")
        return self.hosts[name].ask(person, *arguments)

    def wait_until_connected(self) -> None:
        """Every node answers and sees all others."""

        def is_connected(host: Host) -> bool:
            host.expect_running()
            peers = host.status().get("peers", [])
            return len(peers) == len(self.hosts) - 1 and all(peer["connected"] for peer in peers)

        for host in self.hosts.values():
            wait_for(f"{host.name} is connected", READY_S, lambda: is_connected(host))

    def close(self) -> None:
        """Ends what still runs after a failure."""
        for host in self.hosts.values():
            host.kill()
