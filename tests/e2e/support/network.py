"""A network of baoliand processes in a directory of its own, for the end-to-end tests.

Only the standard library. Each network has a range of ports of its own; every wait has a
deadline. Nothing is taken from a node's memory or files: what is asserted comes over its API.
"""

import argparse
import datetime
import hashlib
import json
import os
import pathlib
import secrets
import shutil
import signal
import subprocess
import sys
import tempfile
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[3] / "tools" / "demo"))
import bundles  # noqa: E402  the demonstration's own made-up stays
from support import ports  # noqa: E402
from support.questions import Questions  # noqa: E402

NODES = ["hospital-a", "hospital-b", "insurer-a", "insurer-b", "bureau"]
SUITE = os.environ.get("BAOLIAN_SUITE", "default")  # of the networks that a test founds
SUITE_OPTION = [] if SUITE == "default" else ["--suite", SUITE]  # earlier releases lack it
SKIPPED = 77
READY_S = 60
FOLLOW_S = 10  # within which every running node has executed what one of them has certified
ACCEPT = "--accept what is shown"  # an argument of Network.cli(): a person accepts the facts with which the command stops


class Failed(Exception):
    """An assertion of a test did not hold."""


def digest(content):
    return hashlib.new({"default": "sha256", "sm": "sm3"}[SUITE], content).digest()


def check(held, what):
    if not held:
        raise Failed(what)


def wait_for(what, seconds, probe, every=None):
    """The first true value of probe(); Failed when the time is up. By default the pauses grow, because a probe often starts a program."""
    begin = time.monotonic()
    deadline = begin + seconds
    while True:
        value = probe()
        if value:
            return value
        check(time.monotonic() < deadline, f"{what}: not within {seconds} s")
        time.sleep(min(0.1 + (time.monotonic() - begin) / 10, 0.5) if every is None else every)


class Network:
    def __init__(self, programs, currency="CNY", consensus=None, institutions=(), parameters=(), options=()):
        """`institutions`: as --institution takes them; their short names must then stand in NODES. `parameters`: of the
        contracts, name=value. `options`: more options of `network init`."""
        self.programs = programs
        self.node_environment = {}
        self.own_programs = {}  # of nodes that run another baoliand
        self.root = pathlib.Path(tempfile.mkdtemp(prefix="baolian-e2e-"))
        self.directory = self.root / "network"
        self.receipts = self.root / "receipts.jsonl"  # outside of every node's directory
        self.processes = {}
        self.questions = Questions(programs.load)
        self.written = 0  # the highest height in an answer
        self.reached = {}  # node -> the height up to which its answers are known to be complete
        self.run(self.programs.cli, "network", "init", self.directory, "--test-keystores", "--currency", currency,
                 "--consensus", consensus or programs.consensus, *SUITE_OPTION,
                 "--base-port", ports.free_range(2 * len(institutions)), *options,
                 *[part for institution in institutions for part in ("--institution", institution)],
                 *[part for parameter in parameters for part in ("--parameter", parameter)])
        self.genesis = self.directory / "genesis.json"

    # Processes -------------------------------------------------------------------------------

    def configure(self, name, **values):
        """Sets values in the configuration of a node that does not run."""
        config = self.directory / "nodes" / name / "node.toml"
        added = "".join(f"{key} = {value}\n" for key, value in values.items())
        kept = (line for line in config.read_text().splitlines(keepends=True) if line.partition(" = ")[0] not in values)
        config.write_text("".join(kept) + added)

    def data(self, name):
        """Where a node keeps its data."""
        return self.directory / "nodes" / name / "data"

    def start(self, *names, options=()):
        for name in names or NODES:
            out = open(self.root / f"{name}.out", "ab")
            config = self.directory / "nodes" / name / "node.toml"
            self.processes[name] = subprocess.Popen(
                [self.own_programs.get(name, self.programs.node), "--config", str(config), *options],
                stdout=out, stderr=out, env=os.environ | self.node_environment)
            out.close()
        for name in names or NODES:
            self.wait_ready(name)

    def wait_ready(self, name):
        def ready():
            code = self.processes[name].poll()
            check(code is None, f"{name} ended with {code}: {self.tail(name)}")
            return self.status(name, quiet=True)

        wait_for(f"{name} answers", READY_S, ready)

    def wait_confirmed(self):
        """Until the running nodes know that they are new. An earlier copy of a data directory counts as an empty one."""
        wait_for("the data directories are confirmed", READY_S,
                 lambda: not any((self.data(name) / "local.unconfirmed").exists() for name in self.processes))

    def accept_data_loss(self, *names):
        for name in names:
            self.run(self.programs.node, "--config", self.data(name).with_name("node.toml"), "--accept-data-loss")

    def resume(self, name, seconds=90):
        """Accepts the task `recovering` as its staff would, once the node has caught up. Returns the task."""
        profile = next(one for role in ("adjuster", "registrar", "officer", "security") if self.profile(one := f"{name}-{role}").exists())

        def accepted():
            shown = self.cli(profile, "node", "resume", fine=None)
            check("was_paused" not in shown, f"{name} is not recovering")
            if "fingerprint" in shown and self.cli(profile, "node", "resume", "--accept", shown["fingerprint"], fine=None).get("was_paused"):
                return shown["task"]
            return None

        return wait_for(f"{name} can resume", seconds, accepted)

    def kill(self, *names):
        """kill -9, all signals before the first wait: at once as far as a program can."""
        for name in names:
            self.processes[name].send_signal(signal.SIGKILL)
        for name in names:
            self.processes.pop(name).wait()

    def stop(self):
        for process in self.processes.values():
            process.send_signal(signal.SIGTERM)
        codes = {}
        for name, process in self.processes.items():
            try:
                codes[name] = process.wait(timeout=30)
            except subprocess.TimeoutExpired:
                process.kill()
                codes[name] = "did not stop"
        self.processes = {}
        self.questions.close()
        return codes

    def tail(self, name, lines=12):
        text = (self.root / f"{name}.out").read_text(errors="replace")
        return "\n".join(text.splitlines()[-lines:])

    # Programs --------------------------------------------------------------------------------

    def run(self, *command, fine=(0,), timeout=180, cwd=None):
        done = subprocess.run([str(part) for part in command], capture_output=True, text=True,
                              timeout=timeout, cwd=cwd)
        self.check_exit(done, command, fine)
        return done

    @staticmethod
    def check_exit(done, command, fine):
        shown = " ".join(str(part) for part in command)
        check(fine is None or done.returncode in fine,
              f"{shown}: exit {done.returncode}\n{done.stdout[-2000:]}{done.stderr[-2000:]}")

    def profile(self, name):
        return self.directory / "profiles" / f"{name}.json"

    def institution(self, node):
        return json.loads(self.profile(f"{node}-compliance").read_text())["institution"]

    def cli(self, profile, *arguments, fine=(0,), timeout=180):
        """The CLI's answer as JSON. A refusal is JSON too (code, message). A node learns of a claim a moment after the
        node that filed it, so a question about an unknown claim is repeated."""
        if ACCEPT in arguments:
            arguments = [one for one in arguments if one != ACCEPT]
            answer = self.cli(profile, *arguments, fine=fine and (*fine, 3), timeout=timeout)
            asked = set()  # a bill can stop for its order, and then for its faults
            while stops := [one["fingerprint"] for one in answer.get("discharges", [answer])
                            if one.get("code") and "fingerprint" in one and one["fingerprint"] not in asked]:
                asked.add(stops[0])
                answer = self.cli(profile, *arguments, "--accept", stops[0], fine=fine and (*fine, 3), timeout=timeout)
            is_refused = "code" in answer and "message" in answer or any(one["outcome"] == "rejected" for one in answer.get("discharges", []))
            check(fine is None or 3 in fine or not is_refused, f"{arguments}: {answer}")
            return answer
        self.follow(next((name for name in self.processes if profile.startswith(name)), None))
        command = [self.programs.cli, "--profile", self.profile(profile), "--json", *arguments]
        deadline = time.monotonic() + FOLLOW_S
        while True:
            done = self.run(*command, fine=None, timeout=timeout)
            if fine is None or done.returncode in fine or arguments[0] != "claim" or '"not_found"' not in done.stdout \
                    or time.monotonic() > deadline:
                break
            time.sleep(0.1)
        self.check_exit(done, command, fine)
        answer = json.loads(done.stdout) if done.stdout.strip() else {}
        if isinstance(answer, dict) and answer.get("status") == "applied":
            self.written = max(self.written, answer.get("height", 0))
        return answer

    def follow(self, name):
        """Waits until a node has certified what other nodes have acknowledged. A node that is cut off or does not answer
        is not waited for: what it says then is the test's business."""
        if name is None or self.reached.get(name, 0) >= self.written:
            return
        deadline = time.monotonic() + FOLLOW_S
        while time.monotonic() < deadline:
            status = self.status(name, quiet=True)
            if status is None or status["certified_height"] >= self.written:
                break
            time.sleep(0.05)
        self.reached[name] = self.written

    def begin_post(self, profile, target, body):
        """A call of the API as it is, in the background; answer_of() waits for it."""
        file = self.root / f"{secrets.token_hex(8)}.json"
        file.write_text(json.dumps(body), encoding="utf-8")
        return subprocess.Popen([str(self.programs.load), "--network", str(self.directory), "--post", str(file),
                                 "--target", target, "--profile", str(self.profile(profile))],
                                stdout=subprocess.PIPE, text=True)

    @staticmethod
    def answer_of(call):
        """HTTP status and JSON body."""
        out, _ = call.communicate(timeout=90)
        answer = json.loads(out)
        return answer["status"], json.loads(answer["body"])

    def post(self, profile, target, body):
        return self.answer_of(self.begin_post(profile, target, body))

    def status(self, name, quiet=False):
        status, error = self.questions.ask(self.profile(f"{name}-compliance"), "/v1/status")
        check(status or quiet, f"{name} does not answer: {error}")
        return status

    def load(self, *arguments):
        """baolian-load in the background."""
        return subprocess.Popen(
            [self.programs.load, "--network", str(self.directory), "--receipts",
             str(self.receipts), *[str(a) for a in arguments]],
            stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True)

    def finish_load(self, process, timeout):
        try:
            out, err = process.communicate(timeout=timeout)
        except subprocess.TimeoutExpired:
            process.kill()
            process.communicate()
            raise Failed(f"the load did not end within {timeout} s; {self.count()} receipts, "
                         f"{self.heights()}") from None
        check(process.returncode == 0, f"the load failed: {out}{err}")
        return json.loads(out)

    def count(self):
        """Acknowledged readings so far."""
        if not self.receipts.exists():
            return 0
        with open(self.receipts, "rb") as file:
            return sum(chunk.count(b"\n") for chunk in iter(lambda: file.read(1 << 20), b""))

    def check_receipts(self, wait_s=60):
        """Every acknowledged reading is in every node's log, roots equal; the check's answer."""
        done = self.run(self.programs.load, "--network", self.directory, "--check", self.receipts,
                        "--wait-s", wait_s, fine=None, timeout=wait_s + 240)
        check(done.returncode == 0, f"the receipts do not hold: {done.stdout}{done.stderr}")
        return json.loads(done.stdout)

    # What the chain says -----------------------------------------------------------------------

    def heights(self):
        return {name: (self.status(name, quiet=True) or {}).get("certified_height")
                for name in self.processes}

    def roots(self):
        return {name: (s["certified_height"], s["state_root"])
                for name in self.processes for s in [self.status(name)]}

    def equal_roots(self, seconds=60):
        """Waits until all running nodes stand at one height with one state root."""
        last = {}

        def same():
            last.update(self.roots())
            return len(set(last.values())) == 1

        try:
            wait_for("equal state roots", seconds, same, every=0.3)
        except Failed as failed:
            raise Failed(f"{failed}: {last}") from None
        return next(iter(last.values()))

    def idle_roots(self):
        """The same, once the nodes write nothing by themselves: after a start, evaluators confirm their keys at least every second."""
        def unchanged():
            before = self.equal_roots()
            time.sleep(2)
            return self.equal_roots()[1] == before[1] and before

        return wait_for("a state that stays", 60, unchanged)

    def primary(self):
        """The validator that is primary, or leads (Raft): of two, the one of the newest view or term."""
        def found():
            told = {name: self.status(name, quiet=True) for name in NODES[:4] if name in self.processes}
            leading = [(s["view"], name) for name, s in told.items() if s and s["is_primary"]]
            return max(leading)[1] if leading else None

        return wait_for("a validator that leads", 30, found)

    def evidence(self, record, path):
        self.cli("bureau-compliance", "record", "log", record, "--prove", path)
        self.verify(path)

    def publish(self, product, insurer="insurer-a"):
        """Publishes a product's JSON with its content; its id."""
        file = self.root / f"product-{insurer}.json"
        file.write_text(json.dumps(product, ensure_ascii=False), encoding="utf-8")
        return self.cli(f"{insurer}-adjuster", "product", "publish", file)["product"]

    def enrol(self, persons, insurer="insurer-a", product=None):
        """A policy of a year from today for each person, all of whom agreed, under a product that is made if none is
        given; the ids of the policies in the order of the persons."""
        product = product or self.cli(f"{insurer}-adjuster", "product", "register", *bundles.cover())["product"]
        enrolled = bundles.enrol(self.cli, self.root, insurer, self.institution(insurer), product, persons)
        check(len(enrolled["policies"]) == len(persons), f"a policy for each person: {enrolled}")
        return enrolled["policies"]

    def enrol_many(self, persons):
        """Starts the enrolment of so many persons at both insurers; they are on the bureau's lists before."""
        numbers = self.root / "persons-many.txt"
        with numbers.open("w", encoding="utf-8") as file:
            file.writelines(f"999999{number:012}\n" for number in range(persons))
        until = (bundles.today() + datetime.timedelta(days=1200)).isoformat()
        for insurer in ("insurer-a", "insurer-b"):
            self.cli("bureau-officer", "consent", "agreed", numbers, "--grantee", self.institution(insurer), "--to", until)
        return self.load("--enrol", persons, "--clients", 8)

    def verify(self, path):
        self.run(self.programs.cli, "verify", path, "--genesis", self.genesis)

    def targets(self):
        return json.loads((self.directory / "load-targets.json").read_text())


def old_programs_run(archive):
    """Whether released programs are there and start. They were built on Debian 12 and need its libraries."""
    if not pathlib.Path(archive).exists():
        print(f"not run: the old programs are not in {archive}")
        return False
    with tempfile.TemporaryDirectory() as folder:
        subprocess.run(["tar", "--zstd", "-xf", str(archive), "-C", folder], check=True)
        program = next(pathlib.Path(folder).rglob("baoliand"))
        done = subprocess.run([program, "--version"], capture_output=True, text=True, check=False)
    if done.returncode != 0:
        print(f"not run: the old programs do not start on this system: {done.stderr.strip()}")
    return done.returncode == 0


def check_answers(misfits, collected):
    """Nodes have compared each answer with the declaration of its route. `collected`: a file for the misfits of all tests."""
    found = "".join(sorted(set(misfits.readlines())))
    if found and collected:
        with open(collected, "a", encoding="utf-8") as file:
            file.write(found)
    if found:
        print(f"FAILED: answers differ from `.answer` of their routes:\n{found}", flush=True)
    return not found


def main(test, **more):
    """Runs test(network factory, options) with the programs of the command line. `more`: further options, with their defaults."""
    parser = argparse.ArgumentParser()
    for name, default in more.items():
        parser.add_argument(f"--{name}", type=type(default), default=default)
    parser.add_argument("--node", required=True, help="baoliand")
    parser.add_argument("--cli", required=True, help="baolian")
    parser.add_argument("--load", required=True, help="baolian-load")
    parser.add_argument("--data", default="", help="folder of the shared test data")
    parser.add_argument("--consensus", choices=["pbft", "raft"], default="pbft")
    parser.add_argument("--keep", action="store_true", help="keep the network's directory")
    options = parser.parse_args()
    networks = []
    collected = os.environ.get("BAOLIAN_MISFITS")
    misfits = tempfile.NamedTemporaryFile("r", encoding="utf-8", prefix="baolian-misfits-")
    os.environ["BAOLIAN_MISFITS"] = misfits.name

    def network(**arguments):
        networks.append(Network(options, **arguments))
        return networks[-1]

    code = 1
    try:
        code = test(network, options) or 0
    except (Failed, subprocess.TimeoutExpired) as failed:
        print(f"FAILED: {failed}", flush=True)
        for made in networks:
            for name in NODES:
                if (made.root / f"{name}.out").exists():
                    print(f"--- {name}\n{made.tail(name)}")
    finally:
        for made in networks:
            made.stop()
            if options.keep or (code not in (0, SKIPPED) and os.environ.get("BAOLIAN_KEEP")):
                print(f"kept: {made.root}")
            else:
                shutil.rmtree(made.root, ignore_errors=True)
    sys.exit(code if check_answers(misfits, collected) else 1)
