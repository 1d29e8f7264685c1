#!/usr/bin/env python3
"""The demonstration: starts a network, plays discharges and readings through the command line, checks every outcome.

Only the standard library; everything goes through the product's own programs.
"""
from __future__ import annotations

import argparse
import collections
import datetime
import json
import os
import pathlib
import shlex
import shutil
import signal
import socket
import subprocess
import sys
import time

import bundles
import laboratory
import past
from city_product import CityProduct
from heart_patient import RULES, HeartPatient
from paper_invoice import OFFICE_NAME, PaperInvoice
from payments import Payments
from settlement import Settlement
from traffic import Traffic
from visit import OrdinaryVisit

# With the logins that a visitor should try in each console.
HOSPITAL = "registrar (counter), doctor (emergency), compliance (accesses, flags)"
INSURER = "adjuster (claims), registrar (products, policies), compliance (flags)"
NODES = {"hospital-a": HOSPITAL, "hospital-b": HOSPITAL, "insurer-a": INSURER, "insurer-b": INSURER,
         "bureau": "auditor (audit search, public figures), officer (consents)", "office": "registrar (invoices that are handed in)"}
INSTITUTIONS = tuple(f"--institution={one}" for one in (
    "hospital-a:甬江第一医院:hospital:vote", "hospital-b:明州中心医院:hospital:vote", "insurer-a:东海人寿保险:insurer:vote",
    "insurer-b:四明健康保险:insurer:vote", "bureau:医疗保障局（观察节点）:medical_insurance+regulator:observe",
    f"office:{OFFICE_NAME}:hospital+pharmacy:observe"))
# 6,588.60 less 3,800.00 and 200.00 of public payers remains of the invoice; the product pays all of it.
NO_CONSENT_FEN = 258860
CONSOLE_PORTS = range(7176, 7182)  # in the order of NODES, so the bureau has 7180
DISCHARGE_EVERY_S = 3
NOTICE_ADAPTER = pathlib.Path(__file__).resolve().parents[2] / "examples/ports/notify_files.py"
OUTCOMES = {"filed": "a claim is filed", "unfiled": "no claim is filed", "invited": "the patient is asked for a consent"}


class Failed(Exception):
    """Something did not hold: the demonstration ends with an error."""


def expect(condition, what):
    if not condition:
        raise Failed(what)


def is_free(port: int) -> bool:
    try:
        socket.create_server(("127.0.0.1", port)).close()
    except OSError:
        return False
    return True


class Network:
    def __init__(self, directory, binaries, consensus="pbft", nodes=tuple(NODES), options=INSTITUTIONS):
        """`options` of `network init` name the institutions of `nodes`."""
        self.nodes = nodes
        self.options = options
        self.consensus = consensus
        self.directory = pathlib.Path(directory).resolve()
        self.binaries = pathlib.Path(binaries).resolve()
        self.processes = {}
        self.environment = None  # of the programs, if it is not ours

    def pid_file(self):
        return self.directory / "pids"

    def init(self, console_port: int | None, base_port: int | None, has_usual_ports: bool) -> dict[str, str]:
        """Returns the address of each node's console."""
        stop_recorded(self.directory)
        if console_port is None and has_usual_ports and all(map(is_free, CONSOLE_PORTS)):
            console_port = CONSOLE_PORTS[0]
        options, taken = list(self.options), set()
        for option, first, count in (("--console-port", console_port, len(self.nodes)), ("--base-port", base_port, 2 * len(self.nodes))):
            if first is not None:
                for port in range(first, first + count):
                    expect(port not in taken and is_free(port), f"port {port} is in use; give {option} the first of {count} free ports")
                    taken.add(port)
                options += [option, str(first)]
        if self.directory.exists():
            shutil.rmtree(self.directory)
        made = self.run(["network", "init", str(self.directory), "--test-keystores", "--consensus", self.consensus,
                         "--console-demo", *options])
        for number, config in enumerate(sorted(self.directory.glob("nodes/insurer*/node.toml")), 1):
            config.write_text(config.read_text(encoding="utf-8") + f'service_telephone = "400-000-{number:04}"\n', encoding="utf-8")
        for node in self.nodes:
            adapter = [sys.executable, "-S", str(NOTICE_ADAPTER), str(self.directory / "notices" / node)]
            with open(self.directory / "nodes" / node / "node.toml", "a", encoding="utf-8") as settings:
                settings.write(f"notice_program = {json.dumps(adapter, ensure_ascii=False)}\n")
                if "office" in self.nodes:
                    settings.write("region_office = true\n" if node == "office" else f'invoice_office = "{OFFICE_NAME}"\n')
        (self.directory / laboratory.FOLDER).mkdir()
        with open(self.directory / "nodes/bureau/node.toml", "a", encoding="utf-8") as bureau:
            bureau.write(f"lab_folder = {json.dumps(str(self.directory / laboratory.FOLDER), ensure_ascii=False)}\n")
        return {name: node["console"] for name, node in zip(self.nodes, json.loads(made.stdout)["nodes"])}

    def wait_for_notices(self, node: str, kind: str, count: int = 1) -> None:
        """`node` can be a pattern."""
        deadline = time.monotonic() + 30
        while len(list(self.directory.glob(f"notices/{node}/*-{kind}.txt"))) < count:
            expect(time.monotonic() < deadline, f"{node} delivered no notice '{kind}'")
            time.sleep(0.05)

    def has_pages(self) -> bool:
        return (self.binaries.parent / "share/baolian/console/index.html").exists()

    def start_traffic(self) -> None:
        command = [sys.executable, __file__, "--network", str(self.directory), "--bin", str(self.binaries), "--traffic"]
        with open(self.directory / "traffic.log", "wb") as log:
            process = subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=log, stderr=log, start_new_session=True)
        self.pid_file().write_text(f"{process.pid}\n{self.pid_file().read_text()}")

    def start(self):
        for node in self.nodes:
            with open(self.directory / f"{node}.log", "wb") as log:
                self.processes[node] = subprocess.Popen(
                    [str(self.binaries / "baoliand"), "--config", str(self.directory / "nodes" / node / "node.toml")],
                    stdout=log, stderr=log, start_new_session=True, env=self.environment)
        self.pid_file().write_text("".join(f"{p.pid}\n" for p in self.processes.values()))
        deadline = time.monotonic() + 30
        for node in self.nodes:
            while True:
                status = self.ask(f"{node}-compliance", "node", "status", check=False)
                if status and all(peer["connected"] for peer in status.get("peers", [{"connected": False}])):
                    break
                expect(self.processes[node].poll() is None, f"{node} ended; see {node}.log")
                expect(time.monotonic() < deadline, f"{node} is not ready after 30 s; see {node}.log")
                time.sleep(0.1)

    def stop(self):
        for process in self.processes.values():
            process.terminate()
        for process in self.processes.values():
            process.wait(timeout=20)
        self.pid_file().unlink(missing_ok=True)

    def run(self, arguments, check=True):
        result = subprocess.run([str(self.binaries / "baolian"), "--json", *arguments], capture_output=True, text=True, env=self.environment)
        denied = result.returncode == 3 and '"outcome": "denied"' in result.stdout  # an answer, not an error
        if check and result.returncode != 0 and not denied:
            raise Failed(f"baolian {' '.join(arguments[:4])} ...: {result.stdout}{result.stderr}".strip())
        return result

    def ask(self, profile, *arguments, check=True):
        """One command as this person; its JSON answer, or None if it failed and check is off."""
        result = self.run(["--profile", str(self.directory / "profiles" / f"{profile}.json"), *arguments], check)
        return json.loads(result.stdout) if result.returncode in (0, 3) and result.stdout else None

    def institution(self, node):
        return json.loads((self.directory / "profiles" / f"{node}-compliance.json").read_text())["institution"]


def stop_recorded(directory):
    """Stops the processes of an earlier run that was left running."""
    pids = pathlib.Path(directory) / "pids"
    if not pids.exists():  # two_regions.py keeps its networks one folder deeper
        return sum(stop_recorded(inner.parent) for inner in list(pids.parent.glob("*/pids")))
    stopped = 0
    for line in pids.read_text().split():
        try:
            command = pathlib.Path(f"/proc/{line}/cmdline").read_bytes()
            is_own_node = b"baoliand" in command and bytes(pathlib.Path(directory).resolve()) in command
            if is_own_node or command.endswith(b"--traffic\0"):
                os.kill(int(line), signal.SIGTERM)
                stopped += 1
        except (OSError, ValueError):
            continue
    pids.unlink()
    deadline = time.monotonic() + 15
    while stopped and time.monotonic() < deadline:
        if subprocess.run(["pgrep", "-f", f"baoliand --config {pathlib.Path(directory).resolve()}"],
                          capture_output=True).returncode != 0:
            break
        time.sleep(0.1)
    return stopped


def person_of(example):
    return bundles.person_of(bundles.read(example))


def reader_of(access: dict) -> str:
    if access["read_by"] == "person":
        return f"{', '.join(access['roles']).replace('_', ' ')} {access['member'][:8]}"
    return f"its node, at the request of employee {access['asked_by'][:8]}" if "asked_by" in access else "its node, automatically"


class Story:
    def __init__(self, network, is_verbose: bool):
        self.network = network
        self.is_verbose = is_verbose
        self.scenes = 0
        self.is_shown = True  # the present scene
        self.discharges = []
        self.reports = []
        self.readings = []
        self.evidence = []
        self.product = None
        self.payments = Payments(self, expect)

    def tell(self, text: str) -> None:
        print(f"     {text}", flush=True)

    def detail(self, text: str) -> None:
        if self.is_verbose:
            self.tell(text)

    def chapter(self, text: str, is_minor: bool = False) -> None:
        """A minor scene is always played and checked, but printed only with --verbose."""
        self.is_shown = self.is_verbose or not is_minor
        if self.is_shown:
            self.scenes += 1
            print(f"\n{self.scenes}. {text}", flush=True)

    def conclude(self, text):
        """What the scene showed, for somebody who knows neither insurance nor blockchains."""
        if self.is_shown:
            print(f"  => {text}", flush=True)

    # ------------------------------------------------------------ steps

    def enrol_agreed(self, person, product):
        """The person is on the bureau's list of those who agreed, so that the consent has effect at once."""
        return bundles.enrol(self.network.ask, self.network.directory, "insurer-a", self.network.institution("insurer-a"),
                             product, [person])

    def enrol_stranger(self, person):
        """With default options, by an insurer that knows only the number."""
        return self.network.ask("insurer-a-adjuster", "policy", "enrol", "--product", self.product, "--person", person,
                                *bundles.cover())

    def discharge(self, example, hospital="hospital-a", path=None):
        if path is None:
            path = self.network.directory / f"stay-{example}.json"
            path.write_text(json.dumps(bundles.read(example), ensure_ascii=False), encoding="utf-8")
        answer = self.network.ask(f"{hospital}-registrar", "discharge", str(path))
        expect(len(answer["discharges"]) == 1, f"{example}: one discharge was expected")
        result = answer["discharges"][0]
        self.reports.append(result)
        self.detail(f"出院 discharge reported in block {result['height']}: {OUTCOMES.get(result['outcome'], result['outcome'])}")
        return result

    def nothing_public(self, report, example):
        """The certified report names no person, insurer or record list in clear."""
        path = self.network.directory / f"report-{example}.json"
        self.network.ask("bureau-auditor", "audit", "operation", "--height", str(report["height"]), "--leaf",
                         str(report["leaf"]), "--prove", str(path))
        evidence = path.read_text(encoding="utf-8")
        for insurer in ("insurer-a", "insurer-b"):
            expect(self.network.institution(insurer) not in evidence, "an insurer stands in the report")
        expect(person_of(example) not in evidence, "the person stands in the report")
        expect(self.verify(path), "the evidence of the report does not verify")

    def verify(self, path):
        result = self.network.run(["verify", str(path), "--genesis", str(self.network.directory / "genesis.json")],
                                  check=False)
        return result.returncode == 0

    def no_claims_for(self, record):
        claims = self.network.ask("hospital-a-registrar", "claim", "list")["claims"]
        expect(all(claim["record"] != record for claim in claims), "a claim was filed")
        log = self.network.ask("hospital-a-compliance", "audit", "reads", "--record", record)
        expect(log["count"] == 0, "the sealed bill was read")

    def read(self, name, profile, record, purpose, wanted, request):
        arguments = ["record", "read", record, "--purpose", purpose] + (["--request"] if request else [])
        answer = self.network.ask(profile, *arguments)
        outcome = answer["outcome"]
        self.detail(f"{name}: {outcome}, recorded in block {answer['height']} ({answer['certified_ms']} ms)")
        expect(outcome == wanted, f"{name}: {wanted} was expected")
        self.readings.append({"name": name, "outcome": outcome})
        return answer

    # ------------------------------------------------------------ chapters

    def zero_touch(self):
        self.chapter("零感知理赔 Without the counter, a discharge files a claim by itself")
        self.enrol_agreed(person_of("published_case"), self.product)
        report = self.discharge("published_case")
        expect(report["outcome"] == "filed" and len(report["claims"]) == 1, "one claim was expected")
        self.payments.published(report)
        self.conclude("The patient filled in no form and gets 3,112.90 of 3,255.00 CNY. The policy excludes disposable articles.")
        return report

    def not_insured(self):
        self.chapter("A patient without a policy is discharged", is_minor=True)
        report = self.discharge("not_insured")
        expect(report["outcome"] == "unfiled" and not report["claims"], "nothing was to be filed")
        self.nothing_public(report, "not_insured")
        self.detail("the certified report names neither person, insurer nor records: checked in its evidence")
        self.discharges.append({"name": "not_insured", "outcome": "not_insured",
                                "stages_ms": {"reported": report["stages_ms"]["certified"]}})
        self.conclude("The other institutions do not learn who was in hospital.")

    def no_consent(self):
        self.chapter("A patient has revoked the consent, and gives a new one after the discharge")
        enrolled = self.enrol_agreed(person_of("no_consent"), self.product)
        self.network.ask("bureau-officer", "consent", "revoke", enrolled["consents"][0], "--form", "counter-0000")
        report = self.discharge("no_consent")
        expect(report["outcome"] == "invited" and not report["claims"], "nothing was to be filed")
        self.nothing_public(report, "no_consent")
        self.network.wait_for_notices("hospital-a", "invited")
        self.detail("邀请 an invitation without medical content is written for the person")
        self.network.ask("bureau-officer", "consent", "give", "--person", person_of("no_consent"), "--grantee",
                         self.network.institution("insurer-a"), "--purpose", "HPAYMT", "--form", "counter-0001")
        deadline = time.monotonic() + 20
        while True:
            claims = self.network.ask("hospital-a-registrar", "claim", "list")["claims"]
            mine = [claim for claim in claims if claim["record"] == report["record"]]
            if mine:
                break
            expect(time.monotonic() < deadline, "no claim was filed after the consent")
            time.sleep(0.05)
        self.payments.settled("no_consent", {**report, "claims": mine}, NO_CONSENT_FEN)
        self.conclude("Without a consent the insurer learned nothing. With the new consent, the claim was filed and paid.")

    def stranger(self):
        self.chapter("An insurer and a hospital try to get the bill of a stranger who never agreed", is_minor=True)
        person = person_of("stranger")
        enrolled = self.enrol_stranger(person)
        expect(enrolled["attested"] is False, "the bureau vouched for a person who did not agree")
        self.detail("the insurer enrols him, but the bureau has no evidence that he agreed")
        for purpose in ("TREAT", "HPAYMT", "HOPERAT"):
            for beneficiary, profile in (("insurer-a", "insurer-a-adjuster"), ("hospital-b", "hospital-b-registrar")):
                given = self.network.ask(profile, "consent", "give", "--person", person, "--grantee",
                                         self.network.institution(beneficiary), "--purpose", purpose, "--form", "made-up", check=False)
                expect(given is not None and "consent" not in given, f"{beneficiary} gave itself a consent for {purpose}")
        self.detail("insurer and hospital try to write down consents to themselves: refused")
        report = self.discharge("stranger")
        expect(report["outcome"] == "invited", "the stranger is insured without effective consent")
        expect(not report["claims"], "nothing was to be filed")
        self.nothing_public(report, "stranger")
        self.no_claims_for(report["record"])
        self.detail("no claim, no access: a consent that only its beneficiary attests has no effect")
        self.discharges.append({"name": "stranger", "outcome": "nothing_filed",
                                "stages_ms": {"reported": report["stages_ms"]["certified"]}})
        self.conclude("Nobody can grant themselves access to a stranger's medical data.")

    def doctors(self):
        self.chapter("A doctor of hospital A reads a record of hospital B: without consent, with it, after revocation")
        document = self.network.directory / "summary.txt"
        document.write_text("出院小结：恢复良好，两周后复诊。\n", encoding="utf-8")
        person = person_of("second_hospital")
        put = self.network.ask("hospital-b-registrar", "record", "put", str(document), "--person", person, "--class",
                               "document")
        self.read("doctor without consent", "hospital-a-doctor", put["record"], "TREAT", "denied", True)
        consent = self.network.ask("bureau-officer", "consent", "give", "--person", person, "--grantee",
                                   self.network.institution("hospital-a"), "--purpose", "TREAT", "--form",
                                   "counter-0002")["consent"]
        granted = self.read("doctor with consent", "hospital-a-doctor", put["record"], "TREAT", "granted", True)
        expect("content_base64" in granted, "the document did not arrive")
        self.network.ask("bureau-officer", "consent", "revoke", consent, "--form", "counter-0003")
        self.read("doctor after revocation", "hospital-a-doctor", put["record"], "TREAT", "denied", True)
        self.conclude("The patient decides which hospital may read the record, and each attempt is recorded, the refused ones too.")

    def readers(self, record: str) -> None:
        accesses = self.network.ask("bureau-auditor", "audit", "record", record)["accesses"]
        counts = collections.Counter((one["reader_name"], reader_of(one)) for one in accesses)
        for (institution, reader), count in counts.items():
            self.tell(f"{count} × {institution}, {reader}")

    def prove(self, record):
        self.chapter("调阅审计 An adjuster opens the bill of scene 4 again; the bureau asks who has read that bill")
        before = self.network.ask("bureau-auditor", "audit", "reads", "--record", record)["count"]
        opened = self.read("adjuster", "insurer-a-adjuster", record, "HPAYMT", "read", False)
        path = self.network.directory / "evidence.json"
        time.sleep(0.3)  # a closing block: the window ends after the last reading
        answer = self.network.ask("bureau-auditor", "audit", "reads", "--record", record, "--prove", str(path),
                                  "--min-height", str(opened["height"]))
        expect(answer["count"] == before + 1, "one more entry was expected")
        self.readers(record)
        expect(len(answer["entries"]) == answer["count"] >= 5, "the list is not whole")
        expect(self.verify(path), "the evidence does not verify")
        self.detail(f"baolian verify {path.name}: VERIFIED, {path.stat().st_size} bytes, no node was asked")
        self.trust(json.loads(path.read_text(encoding="utf-8")))
        self.evidence.append({"path": str(path), "verified": True})
        changed = self.network.directory / "evidence-changed.json"
        text = bytearray(path.read_bytes())
        at = text.index(b"block time") if b"block time" in text else len(text) // 2
        text[at] ^= 1
        changed.write_bytes(text)
        expect(not self.verify(changed), "a changed file verified")
        self.detail("one byte changed: refused")
        self.conclude("An auditor or a court can check this list on any computer, without trusting the hospital or the insurer.")

    def own_system(self) -> None:
        self.chapter("院内调阅 A doctor opens a chart in hospital B's own system; the patient asks at the bureau who has read it")
        person = person_of("second_hospital")
        now = f"{datetime.datetime.now(bundles.ZONE):%Y-%m-%d %H:%M:%S}"
        patients, log = self.network.directory / "patients.csv", self.network.directory / "his-log.csv"
        patients.write_text(f"patient,number\nZY3107,{person}\n", encoding="utf-8")
        log.write_text(f"流水号,操作时间,工号,病历号,操作类型,文书\n1,{now},0417,ZY3107,查看,病程记录\n2,{now},0417,ZY3107,查看,心电图\n", encoding="utf-8")
        self.network.ask("hospital-b-registrar", "access", "patients", str(patients))
        sent = self.network.ask("hospital-b-registrar", "access", "send", str(log), "--system", "his", "--now")
        self.detail(f"the system's log has {sent['accesses']} accesses; the chain gets one row, without patient, login or document")
        answer = self.network.ask("bureau-officer", "audit", "person", "--number", person)
        expect(answer["accesses"] and [row["count"] for row in answer["reported"]] == [2], "the list lacks one kind of access")
        for access in answer["accesses"]:
            self.detail(f"{access['reader_name']}, vault, enforced: {access['outcome']}")
        for row in answer["reported"]:
            self.detail(f"{row['reader_name']}, {row['system']}, only reported: {row['kind']}, {row['count']} times")
        self.conclude("The patient gets one list. It says which accesses the chain checked, and which a hospital only reported.")

    def trust(self, evidence):
        """The evidence itself says what its certificate is worth: text 68 under PBFT, 69 under Raft."""
        number = {"pbft": 68, "raft": 69}[self.network.consensus]
        said = [limit["en"] for limit in evidence["limits"] if limit["text"] in (68, 69)]
        expect(evidence["header"]["consensus_kind"] == self.network.consensus, "the header names another consensus")
        expect([limit["text"] for limit in evidence["limits"] if limit["en"] in said] == [number],
               f"the limits say {said}")
        self.detail(f"the evidence says: {said[0]}")

    def play(self):
        self.payments.publish_map()
        for insurer in ("insurer-a", "insurer-b"):
            self.network.ask(f"{insurer}-compliance", "risk", "publish", str(RULES))
        counter = Settlement(self, expect)
        counter.play()
        CityProduct(self, expect).play()
        OrdinaryVisit(self, expect).play()
        self.product = self.payments.publish("full-indemnity")
        report = self.zero_touch()
        self.not_insured()
        self.no_consent()
        self.stranger()
        self.doctors()
        self.prove(report["record"])
        city = self.payments.deductible()
        self.payments.limit(self.product)
        self.payments.paper(city)
        self.payments.ambiguous(self.product)
        self.payments.refused(self.product)
        self.payments.notices()
        PaperInvoice(self, expect).play_with(counter.products)
        self.own_system()
        patient = HeartPatient(self, expect)
        patient.stopped_bill()
        patient.emergency()
        patient.own_view()
        laboratory.Laboratory(self, expect).play()
        self.payments.leave_waiting(city)


def keep_discharging(network: Network) -> int:
    """Until the network is stopped. A visitor may stop single nodes to see what happens, so a failure ends nothing."""
    traffic = Traffic(network.ask, network.institution, network.directory)
    failures = 0
    while network.pid_file().exists() and failures < 100:
        try:
            traffic.discharge()
            failures = 0
        except (Failed, ValueError) as error:
            failures += 1
            print(error, flush=True)
        time.sleep(DISCHARGE_EVERY_S)
    return 0


def invite(network: Network, consoles: dict[str, str]) -> None:
    print("\nEverything held. The network runs on, with a discharge every few seconds. Stop it with: tools/demo.sh --stop")
    person = person_of("counter_bill")
    if not network.has_pages():
        print("No console: it is built only if npm is installed. Try the patient of scene 1 with this command:")
        command = [os.path.relpath(network.binaries / "baolian"), "--profile", os.path.relpath(network.directory / "profiles/hospital-a-registrar.json")]
        print(f"  {shlex.join(command)} counter cover --person {person}")
        return
    print(f"  {'node':<10}  {'console':<23}  sign in as (no passphrase)")
    for node, address in consoles.items():
        print(f"  {node:<10}  {address:<23}  {NODES[node]}")
    print(f"Try the ID number {person}, the patient of scene 1, at the counter of hospital-a or in the audit search.")


def first_port(text: str) -> int:
    if not text.isdecimal() or not 1024 <= int(text) <= 65000:
        raise argparse.ArgumentTypeError("give a port from 1024 to 65000")
    return int(text)


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--network", required=True)
    parser.add_argument("--bin", default="build/demo/bin")
    parser.add_argument("--consensus", choices=["pbft", "raft"], default="pbft")
    parser.add_argument("--suite", choices=["default", "sm"], default="default")
    parser.add_argument("--once", action="store_true")
    parser.add_argument("--stop", action="store_true")
    parser.add_argument("--traffic", action="store_true", help="only report discharges to the running network")
    parser.add_argument("--summary")
    parser.add_argument("--verbose", action="store_true")
    parser.add_argument("--console-port", type=first_port)
    parser.add_argument("--base-port", type=first_port)
    arguments = parser.parse_args()
    if arguments.stop:
        print(f"stopped {stop_recorded(arguments.network)} processes")
        return 0
    network = Network(arguments.network, arguments.bin, arguments.consensus, options=[*INSTITUTIONS, "--suite", arguments.suite])
    if arguments.traffic:
        return keep_discharging(network)
    story = Story(network, arguments.verbose)
    try:
        earlier_months = past.Past(story)
        consoles = network.init(arguments.console_port, arguments.base_port, has_usual_ports=not arguments.once)
        kind = {"pbft": "PBFT", "raft": "Raft"}[arguments.consensus]
        print(f"Starting 2 hospitals and 2 insurers (four {kind} validators), the bureau and a clearing centre, with made-up data of three months ...", flush=True)
        network.start()
        earlier_months.play()
        if network.has_pages():
            print(f"Watch it in a browser: {consoles['bureau']}", flush=True)
        story.play()
    except (Failed, OSError, KeyError, subprocess.SubprocessError) as error:
        print(f"\nFAILED: {error}", file=sys.stderr)
        network.stop()
        return 1
    if arguments.summary:
        summary = {"discharges": story.discharges, "readings": story.readings, "evidence": story.evidence}
        pathlib.Path(arguments.summary).write_text(json.dumps(summary, ensure_ascii=False, indent=1) + "\n",
                                                   encoding="utf-8")
    if arguments.once:
        network.stop()
        print("\nEverything held.")
    else:
        network.start_traffic()
        invite(network, consoles)
    return 0


if __name__ == "__main__":
    sys.exit(main())
