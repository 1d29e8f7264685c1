"""The Debian package on a machine that has nothing else: installed, configured, run as a service,
upgraded, removed and purged, with the commands of docs/operate/install.md as they are written there. Then
the same machine with an installation from source.

    install.py --package FOLDER --build FOLDER    the folder of the package, and that of the build
"""

import argparse
import json
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
import time

from machine import Machine, enter_own_namespaces, run

SOURCE = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(SOURCE / "tests" / "e2e"))
from support.tutorial_page import Tutorial  # noqa: E402

SKIPPED = 77
ADDRESS = "192.0.2.11"  # of the documentation's host
OTHERS = ["hospital-b", "insurer-a", "bureau"]
EXPOSURE_MAX = 2.0  # of systemd's scale from 0 to 10; a unit without restrictions has 9.6


class Failed(Exception):
    """Something did not hold."""


def check(held, what):
    if not held:
        raise Failed(what)


def blocks(heading, language="sh", name="install"):
    """The code blocks below a heading of a page in docs/operate."""
    page = (SOURCE / f"docs/operate/{name}.md").read_text(encoding="utf-8")
    section = re.search(rf"^##+ {heading}\n(.*?)(?=^##+ |\Z)", page, re.M | re.S)
    found = re.findall(rf"^```{language}\n(.*?)^```", section[1], re.M | re.S) if section else []
    check(found, f"docs/operate/{name}.md shows nothing below {heading}")
    return found


def make_newer(package, addition, file):
    """The same package with a higher version."""
    with tempfile.TemporaryDirectory() as folder:
        run("dpkg-deb", "-R", package, folder)
        control = pathlib.Path(folder) / "DEBIAN/control"
        control.write_text(re.sub(r"(?m)^(Version: .*)$", rf"\1{addition}", control.read_text()))
        run("dpkg-deb", "--root-owner-group", "-Znone", "-b", folder, file)


class Trial:
    def __init__(self, package, build, folder):
        self.package, self.build = package, build
        self.machine = Machine(f"{run('dpkg-deb', '-f', package, 'Depends')}, apt", folder)
        self.root = self.machine.root
        (self.root / "etc/apt/apt.conf.d").mkdir(parents=True, exist_ok=True)
        (self.root / "etc/apt/apt.conf.d/99yes").write_text('APT::Get::Assume-Yes "true";\n')

    def do(self, script, **options):
        return self.machine.run(script, **options).stdout

    def state(self):
        shown = self.do("systemctl show baoliand -p ActiveState -p MainPID -p UnitFileState")
        return dict(line.split("=", 1) for line in shown.splitlines())

    def wait_until_connected(self):
        """The node answers, with all others connected."""
        deadline = time.monotonic() + 60
        while True:
            asked = self.machine.run(
                "baolian --json --profile /etc/baolian/profiles/hospital-a-system.json node status",
                folder="/srv/files",
                fine=None,
            )
            status = json.loads(asked.stdout) if asked.returncode == 0 else None
            if (
                status
                and len(status["peers"]) == 3
                and all(peer["connected"] for peer in status["peers"])
            ):
                return status
            check(
                self.state()["ActiveState"] == "active" and time.monotonic() < deadline,
                f"the node does not run: {asked.stdout}{asked.stderr}"
                f"{self.do('journalctl -u baoliand -n 20')}",
            )
            time.sleep(0.2)

    # Steps ------------------------------------------------------------------------------------

    def installs(self):
        shutil.copy(self.package, self.root / "srv")
        said = self.do(blocks("Install the package")[0])
        check("service install" in said, f"the package says what comes next: {said}")
        version = self.do("baolian --version").split()[1]
        packaged = self.do("dpkg-query -W -f '${Version}' baolian")
        check(packaged == version.replace("-", "~"), f"the package {packaged} has the programs of {version}")
        modes = self.do(
            "stat -c '%a %U:%G %n' /etc/baolian /var/lib/baolian /usr/bin/baoliand /usr/bin/baolian"
        )
        check(
            modes.splitlines()
            == [
                "750 root:baolian /etc/baolian",
                "700 baolian:baolian /var/lib/baolian",
                "755 root:root /usr/bin/baoliand",
                "755 root:root /usr/bin/baolian",
            ],
            modes,
        )
        check(
            self.state()
            == {"ActiveState": "inactive", "MainPID": "0", "UnitFileState": "disabled"},
            f"the service waits for its configuration: {self.state()}",
        )
        refused = self.machine.run("systemctl start baoliand", fine=None)
        check(
            refused.returncode != 0 and self.state()["ActiveState"] == "inactive",
            "it does not start without one",
        )
        self.do("systemd-analyze verify --man=no baoliand.service")
        self.do(
            f"systemd-analyze security --offline=yes --threshold={EXPOSURE_MAX * 10:.0f} "
            "/usr/lib/systemd/system/baoliand.service"
        )

    def tries_on_one_machine(self):
        self.do(blocks("Try it on one machine")[0] + "wait")
        shutil.rmtree(self.root / "srv/trial")

    def follows_tutorial(self):
        tutorial = Tutorial(self.root / "usr/share/doc/baolian" / "docs/start.md", is_installed=True)
        problems = tutorial.problems(self.do(tutorial.script()))
        check(not problems, "\n".join(problems))
        shutil.rmtree(self.root / "srv/first-bill")

    def founds_network(self):
        """The nodes of the others run, and the files of hospital-a lie in a folder."""
        names = [
            "hospital-a:First Hospital:hospital",
            "hospital-b:Second Hospital:hospital",
            "insurer-a:Harbour Life:insurer",
            "bureau:Bureau:medical_insurance+regulator",
        ]
        self.do(
            "baolian network init net --test-keystores --base-port 7100 "
            + " ".join(f"--institution '{name}:vote'" for name in names)
        )
        net, files = self.root / "srv/net", self.root / "srv/files"
        shutil.copytree(net / "nodes/hospital-a", files / "nodes/hospital-a")
        shutil.copytree(net / "profiles", files / "profiles")
        shutil.copy(net / "genesis.json", files)
        for profile in files.glob("profiles/hospital-a-*.json"):
            profile.write_text(profile.read_text().replace("127.0.0.1", ADDRESS))
        config = files / "nodes/hospital-a/node.toml"
        listening = r'(?m)^(\w+_listen = ")127\.0\.0\.1'
        config.write_text(re.sub(listening, rf"\g<1>{ADDRESS}", config.read_text()))
        institutions = json.loads((net / "genesis.json").read_text())["institutions"]
        key = next(
            node["consensus_key"]
            for one in institutions
            for node in one["nodes"]
            if node["address"].endswith(":7100")
        )
        for name in OTHERS:
            with open(net / f"nodes/{name}/node.toml", "a", encoding="utf-8") as config:
                config.write(f'[peer_addresses]\n"{key}" = "{ADDRESS}:7100"\n')
            self.do(
                f"systemd-run --quiet --unit=node-{name} "
                f"baoliand --config /srv/net/nodes/{name}/node.toml"
            )

    def refuses(self, command, words):
        """Before any change."""
        listing = "find /etc/baolian /var/lib/baolian -printf '%p %m %u %s %T@\\n' | sort"
        before, done = self.do(listing), self.machine.run(command, fine=None)
        check(done.returncode != 0 and words in done.stderr, f"{command}: {done.stdout}{done.stderr}")
        check(self.do(listing) == before, f"{command} changed files")

    def configures(self):
        install = blocks("Start the service")[0]
        self.do("cp -a genesis.json nodes profiles /etc/baolian/", folder="/srv/files")
        config = self.root / "etc/baolian/nodes/hospital-a/node.toml"
        text = blocks("Open the console", "toml")[0] + config.read_text()
        config.write_text(text.replace(ADDRESS, "192.0.2.99"))
        self.refuses(install, "no address of this machine")
        config.write_text(text)
        self.do("cp /srv/net/nodes/bureau/node.keystore /etc/baolian")
        self.refuses(install, "another node")
        self.do("cp /etc/baolian/nodes/hospital-a/node.keystore /etc/baolian")  # as after an interruption
        for _ in range(2):
            check("runs the node hospital-a" in self.do(install), "the service is installed")
        modes = self.do("cd /etc/baolian; stat -c '%a %U:%G %n' genesis.json node* passphrase")
        check(modes == "640 root:baolian genesis.json\n640 root:baolian node.keystore\n640 root:baolian node.toml\n600 root:root passphrase\n", modes)
        self.do("systemctl stop baoliand")
        check(self.do(blocks("Configure the node")[0]) == "configuration is valid\n", "the configuration is valid")
        self.knows_all_options(re.search(r"(?m)^institution = .*$", text)[0])

    def knows_all_options(self, institution):
        """The example configuration with all its options switched on."""
        text = (self.root / "usr/share/doc/baolian/examples/node.toml").read_text(encoding="utf-8")
        text = re.sub(r"(?m)^#(?=\w+ = |\[|\")", "", text)
        text = re.sub(r"(?m)^(public_api_|network_card).*\n", "", text)  # there are no such files
        text = re.sub(r"(?m)^institution = .*$", institution, text)
        text = re.sub(r"/usr/local/bin/[\w-]+", "/usr/bin/true", text)
        example = self.root / "etc/baolian/example.toml"
        example.write_text(text, encoding="utf-8")
        said = self.do(f"{blocks('Configure the node')[0].replace('node.toml', 'example.toml')}")
        check(said == "configuration is valid\n", f"the example configuration: {said}")
        example.unlink()

    def serves(self):
        enables, asks = blocks("Start the service")
        self.do(enables)
        self.wait_until_connected()
        log = self.do("journalctl -u baoliand")
        check(
            re.search(r"baoliand\[\d+\]: ready: api port 7101, mesh port 7100", log),
            f"the log says that the node is ready: {log}",
        )
        self.do(asks)
        process = self.state()["MainPID"]
        # systemd can be too weak to raise the limit here, so the service's own value is compared.
        status = self.do(f"cat /proc/{process}/status; systemctl show baoliand -p LimitNOFILE")
        user = self.do("id -u baolian").strip()
        for line in (
            r"Name:\s+baoliand",
            rf"Uid:\s+{user}\s+{user}",
            r"CapEff:\s+0+400",
            r"NoNewPrivs:\s+1",
            r"Seccomp:\s+2",
            r"LimitNOFILE=65536",
        ):
            check(re.search(rf"(?m)^{line}\b", status), f"{line}: {status}")

    def serves_console(self):
        """On a machine without Node.js and without a route to another one."""
        check(not (self.root / "usr/bin/node").exists(), "the package does not need Node.js")

        def get(path):
            fetch = "import http.client as h, sys; c = h.HTTPConnection('127.0.0.1:7180'); c.request('GET', sys.argv[1])"
            answer = run("nsenter", "-t", self.machine.first, "-n", sys.executable, "-c",
                         f"{fetch}; a = c.getresponse(); print(a.status, a.read())", path)
            check(answer.startswith("200 "), f"{path}: {answer[:300]}")
            return answer

        named = re.findall(r"/console/[\w.-]+", get("/"))
        check(any(path.endswith(".js") for path in named), f"the page has a script: {named}")
        for path in (*named, "/verify", "/console/config.json"):
            get(path)

    def reloads(self):
        before = self.state()["MainPID"]
        self.do("systemctl reload baoliand")
        self.wait_until_connected()
        check(self.state()["MainPID"] == before, "the node goes on after a reload")
        check("SIGHUP" in self.do("journalctl -u baoliand"), "the node reads its settings again")

    def works(self):
        """Something of this chain that an upgrade must keep."""
        self.do(
            "baolian --profile profiles/hospital-a-doctor.json record put genesis.json "
            "--person 999999198504040046",
            folder="/srv/files",
        )

    def backs_up(self):
        self.do("systemctl is-active baolian-backup.timer")
        self.do("systemctl start baolian-backup")
        self.do("baolian restore /var/backups/baolian/daily/hospital-a-* --check")

    def loses_disk(self):
        restore = blocks("A lost disk", name="backup")[0]
        self.do("cp -a /var/backups/baolian/daily/hospital-a-* BACKUP; cp -a /etc/baolian/passphrase /etc/baolian/profiles .\n"
                "systemctl disable --now baoliand; echo wrong > wrong; cp -a BACKUP DAMAGED; echo x >> DAMAGED/config/genesis.json")
        self.refuses(restore, "another node")
        self.do("find /etc/baolian /var/lib/baolian -mindepth 1 -delete")
        self.refuses(restore.replace("file passphrase", "file wrong"), "passphrase")
        self.refuses(restore.replace("BACKUP", "DAMAGED"), "genesis.json")
        self.do("systemctl mask baoliand")
        check(self.machine.run(restore, fine=None).returncode != 0, "a restore ends before the start")
        self.do("systemctl unmask baoliand")
        said = self.do(restore)
        check("gov renew-node" in said and "node resume" in said, f"the restore says what is left: {said}")
        self.wait_until_connected()
        check(not self.do("find /var/lib/baolian ! -user baolian; find /etc/baolian -name 'restoring*'"), "the data belong to the service")
        check(self.do("find /var/lib/baolian/vault -name '*.sealed'"), "the record is back")

    def upgrades(self):
        before, height = self.state()["MainPID"], self.wait_until_connected()["height"]
        check(height > 0, "the chain has blocks")
        make_newer(self.package, "+1", self.root / "srv/newer.deb")
        self.do("apt-get install ./newer.deb")
        after = self.wait_until_connected()
        check(
            self.state()["MainPID"] not in ("0", before), "an upgrade starts a running node again"
        )
        check(
            after["height"] >= height,
            f"its data is still there: {after['height']} of {height} blocks",
        )
        self.do("systemctl stop baoliand")
        make_newer(self.package, "+2", self.root / "srv/newest.deb")
        self.do("apt-get install ./newest.deb")
        check(self.state()["ActiveState"] == "inactive", "a stopped node stays stopped")

    def removes(self):
        self.do("systemctl start baoliand")
        self.do(blocks("Remove")[0])
        check(not (self.root / "usr/bin/baoliand").exists(), "the program is gone")
        left = self.do("grep -l /etc/baolian/[n]ode.toml /proc/[0-9]*/cmdline || true")
        check("/proc/" not in left, f"no process is left: {left}")
        said = self.do("apt-get purge baolian")
        check(
            "rm -r /etc/baolian /var/lib/baolian" in said,
            f"purge says how to delete the data: {said}",
        )
        self.do(
            "test -f /etc/baolian/node.keystore; test -f /etc/baolian/passphrase\n"
            "test -d /var/lib/baolian/log"
        )

    def installs_from_source(self):
        _, commands = blocks("Build from source")
        install, *others = commands.splitlines()
        check(install == "cmake --install build/release", f"the first command installs: {install}")
        run(
            "cmake",
            "--install",
            self.build,
            "--strip",
            env={**os.environ, "DESTDIR": str(self.root)},
        )
        self.do("\n".join(others))
        self.do(blocks("Start the service")[0])
        self.wait_until_connected()


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--package", type=pathlib.Path, required=True)
    parser.add_argument("--build", type=pathlib.Path, required=True)
    options = parser.parse_args()
    if os.geteuid() != 0:
        print("skipped: only root can make a machine of its own")
        return SKIPPED
    enter_own_namespaces()
    package = max(options.package.glob("*.deb"), key=lambda file: file.stat().st_mtime)
    began = time.monotonic()
    with tempfile.TemporaryDirectory(prefix="baolian-package-") as folder:
        trial = Trial(package, options.build, pathlib.Path(folder))
        try:
            trial.machine.boot()
            run("nsenter", "-t", trial.machine.first, "-n", "ip", "link", "set", "lo", "up")
            run(
                "nsenter",
                "-t",
                trial.machine.first,
                "-n",
                "ip",
                "address",
                "add",
                f"{ADDRESS}/32",
                "dev",
                "lo",
            )
            for step in (
                trial.installs,
                trial.tries_on_one_machine,
                trial.follows_tutorial,
                trial.founds_network,
                trial.configures,
                trial.serves,
                trial.serves_console,
                trial.reloads,
                trial.works,
                trial.backs_up,
                trial.upgrades,
                trial.removes,
                trial.installs_from_source,
                trial.loses_disk,
            ):
                step()
                print(f"{time.monotonic() - began:5.1f} s  {step.__name__}", flush=True)
        except (Failed, RuntimeError, subprocess.SubprocessError) as failed:
            print(f"FAILED: {failed}\n{getattr(failed, 'stderr', '')}")
            return 1
        finally:
            trial.machine.stop()
    return 0


if __name__ == "__main__":
    sys.exit(main())
