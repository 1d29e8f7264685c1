#!/usr/bin/env python3
"""The demonstration of two regions: a patient who is insured in Ningbo pays only the rest in Chengdu (docs/guides/regions.md)."""
from __future__ import annotations

import argparse
import json
import os
import pathlib
import shutil
import subprocess
import sys
import time
from typing import Callable

import bundles
from paper_invoice import OFFICE_NAME
from scenario import CONSOLE_PORTS, Failed, Network, Story, expect, first_port, is_free, stop_recorded
from settlement import CLERK, Json, Settlement, yuan

CHENGDU = {"hospital-a": "锦江第一医院:hospital", "insurer-a": "蜀都人寿保险:insurer", "bureau": "成都医疗保障局:medical_insurance+regulator"}
NINGBO = {"office": f"{OFFICE_NAME}:hospital+pharmacy", "insurer-a": "东海人寿保险:insurer", "insurer-b": "四明健康保险:insurer",
          "bureau": "宁波医疗保障局:medical_insurance+regulator"}
HOME = "330200"
AT_HOME = ("--region", HOME, "--form", "YD-0001")
# examples/products/README.md works out the amounts.
POLICIES = [("counter-city", "insurer-a"), ("counter-top-up", "insurer-b")]
FIRST_FEN = [1880000, 1000000]
CORRECTED_FEN = [1640000, 1000000]
# Insured like the patient of the story. A visitor settles this person's bill.
NEXT_PATIENT = "999999197205180042"


def wait_until(what: str, holds: Callable[[], object]) -> None:
    deadline = time.monotonic() + 60
    while not holds():
        expect(time.monotonic() < deadline, f"not within 60 s: {what}")
        time.sleep(0.2)


def region_network(folder: pathlib.Path, binaries: str, name: str, institutions: dict[str, str], suite: str) -> Network:
    options = [f"--institution={node}:{rest}:vote" for node, rest in institutions.items()]
    return Network(folder / name.lower(), binaries, nodes=tuple(institutions), options=["--name", name, "--suite", suite, *options])


class TwoRegions:
    def __init__(self, folder: pathlib.Path, binaries: str, is_verbose: bool, suite: str) -> None:
        self.folder = folder
        self.chengdu = region_network(folder, binaries, "Chengdu", CHENGDU, suite)
        self.ningbo = region_network(folder, binaries, "Ningbo", NINGBO, suite)
        self.story = Story(self.chengdu, is_verbose)
        self.desk = Settlement(self.story, expect)
        self.consoles: dict[str, str] = {}
        self.first_day = bundles.today()

    def start(self, console_port: int | None, base_port: int | None, has_usual_ports: bool) -> None:
        stop_recorded(self.folder)
        if self.folder.exists():
            shutil.rmtree(self.folder)
        self.folder.mkdir(parents=True)
        if console_port is None and has_usual_ports and all(is_free(CONSOLE_PORTS[0] + n) for n in range(len(CHENGDU) + len(NINGBO))):
            console_port = CONSOLE_PORTS[0]
        # The first network runs before the second looks for free ports.
        for network, before in ((self.chengdu, 0), (self.ningbo, len(CHENGDU))):
            consoles = network.init(console_port and console_port + before, base_port and base_port + 2 * before, has_usual_ports=False)
            self.consoles |= {f"{network.directory.name}/{node}": address for node, address in consoles.items()}
            network.start()
        for network in (self.chengdu, self.ningbo):
            for node in network.nodes:
                wait_until(f"{node} is ready", lambda: (network.ask(f"{node}-compliance", "node", "status", check=False) or {}).get("ready"))

    def stop(self) -> None:
        self.chengdu.stop()
        self.ningbo.stop()

    def insure(self) -> None:
        for name, insurer in POLICIES:
            product = self.ningbo.ask(f"{insurer}-registrar", "product", "publish", self.desk.write(name, bundles.product(name)))["product"]
            bundles.enrol(self.ningbo.ask, self.ningbo.directory, insurer, self.ningbo.institution(insurer), product, [self.desk.person, NEXT_PATIENT])

    def publish_directory(self) -> None:
        office = self.ningbo.ask("office-registrar", "region", "list")["own_entry"]
        entries = [office | {"code": HOME, "name": "宁波 Ningbo"},
                   {"code": "510100", "name": "成都 Chengdu", "chain_id": self.chengdu.ask(CLERK, "region", "list")["chain_id"]}]
        file = self.desk.write("regions", {"type": "regions", "regions": entries})
        for network, reader in ((self.chengdu, CLERK), (self.ningbo, "office-registrar")):
            network.ask("bureau-officer", "catalog", "publish", file)
            wait_until(f"{reader} has the directory", lambda: (network.ask(reader, "region", "list", check=False) or {}).get("regions"))
        self.story.detail("both bureaus have published the directory of regions")

    def admit(self) -> None:
        self.story.chapter("异地入院 A patient from Ningbo enters a hospital in Chengdu, and signs a form")
        self.desk.cover([])
        for policy in self.desk.cover(["ready", "ready"], *AT_HOME):
            self.story.tell(f"{policy['product_name_en']}, {policy['insurer_name']}")
        self.story.conclude("Chengdu's chain has no policy of his. Ningbo's clearing centre names two.")

    def leave(self, split: Json, paid_fen: int) -> None:
        expect(split["patient_pays_fen"] == paid_fen, f"the split is {split}")
        left = self.desk.counter("leave", split["number"], "--paid", f"{paid_fen / 100:.2f}")[0]
        expect(left["complete"] and left["due_now_fen"] == 0 and not left["at_counter"], f"the patient left with {left}")

    def discharge(self) -> str:
        self.story.chapter("跨区域结算 The clerk settles the bill with Ningbo's insurers")
        split = self.desk.settle("counter_bill", FIRST_FEN, self.story.tell, *AT_HOME)
        self.leave(split, 2320000)
        self.story.tell(f"{yuan(split['patient_pays_fen']):>10}  the patient")
        letters = self.desk.counter("print", split["number"])[0]["letters"]
        expect(len(letters) == len(POLICIES), f"the letters are {letters}")
        expect(not self.chengdu.ask(CLERK, "claim", "list")["claims"], "Chengdu's chain has a claim")
        self.story.conclude("He pays only the rest, and leaves with both insurers' letters. The claims are on Ningbo's chain alone.")
        return str(split["number"])

    def correct(self, number: str) -> None:
        self.story.chapter("退费 A drug of 3,000.00 is returned; the hospital's system reports the new bill as always")
        self.chengdu.ask(CLERK, "discharge", self.desk.write("counter_corrected", bundles.read("counter_corrected")))
        wait_until("the node passes the bill on", lambda: self.owed_by_insurers() == sum(CORRECTED_FEN))
        wait_until("both insurers agree", lambda: self.desk.counter("show", number)[0]["complete"])
        split = self.desk.counter("show", number)[0]
        expect([payer["pays_fen"] for payer in split["payers"]] == CORRECTED_FEN and split["due_now_fen"] == -60000, f"the correction gives {split}")
        self.leave(split, 2260000)
        self.story.conclude("The node passed it on by itself: 2,400.00 go back to the city insurance, and 600.00 to the patient.")

    def owed_by_insurers(self) -> int:
        return sum(one["sum_fen"] or 0 for one in self.ningbo.ask("office-registrar", "account", "list")["accounts"])

    def accounts(self) -> None:
        self.story.chapter("月度对账 The month's accounts")
        self.story.tell(f"{yuan(self.owed_by_insurers()):>10}  the insurers owe the clearing centre")
        months = {f"{day:%Y-%m}" for day in (self.first_day, bundles.today())}  # the story may run over the end of a month
        for network, profile, text in ((self.ningbo, "office-registrar", "the centre owes the hospital"), (self.chengdu, CLERK, "the hospital expects")):
            accounts = [one for month in months for one in network.ask(profile, "region", "account", "--month", month)["accounts"]]
            owed = sum(one["sum_fen"] or 0 for one in accounts)
            expect(owed == sum(CORRECTED_FEN), f"the accounts of {profile} are {accounts}")
            self.story.tell(f"{yuan(owed):>10}  {text}")
        self.story.conclude("Next month the clearing centre passes on what the insurers pay: one bank transfer for each hospital.")

    def play(self) -> None:
        self.insure()
        self.publish_directory()
        self.admit()
        self.correct(self.discharge())
        self.accounts()

    def invite(self) -> None:
        bill = self.folder / "next-patient.json"
        stay = bundles.stay(1, NEXT_PATIENT, [("手术费", 56000, "A"), ("进口耗材", 40000, "C")], funds={"basic-pool": 44000})
        bill.write_text(json.dumps(stay, ensure_ascii=False), encoding="utf-8")
        print("\nEverything held. Both networks run on. Stop them with: tools/demo.sh --stop")
        if not self.chengdu.has_pages():
            program, profile = self.chengdu.binaries / "baolian", self.chengdu.directory / f"profiles/{CLERK}.json"
            print("No console: it is built only if npm is installed. Settle the next patient's bill with this command:")
            print(f"  {os.path.relpath(program)} --profile {os.path.relpath(profile)} counter settle {bill} --region {HOME} --form YD-0002")
            return
        for node, login, page in (("chengdu/hospital-a", "registrar", "discharge"), ("chengdu/bureau", "officer", "regions"),
                                  ("ningbo/office", "registrar", "accounts"), ("ningbo/insurer-a", "adjuster", "claims")):
            print(f"  {node:<18}  {self.consoles[node]}?as={login}#/{page}")
        print(f"At the hospital, select {bill}. Under \"Insured in\" choose Ningbo, with any number of a form.")


def main() -> int:
    parser = argparse.ArgumentParser()
    parser.add_argument("--network", required=True, type=pathlib.Path)
    parser.add_argument("--bin", default="build/demo/bin")
    parser.add_argument("--suite", choices=["default", "sm"], default="default")
    parser.add_argument("--once", action="store_true")
    parser.add_argument("--verbose", action="store_true")
    parser.add_argument("--console-port", type=first_port)
    parser.add_argument("--base-port", type=first_port)
    arguments = parser.parse_args()
    regions = TwoRegions(arguments.network, arguments.bin, arguments.verbose, arguments.suite)
    try:
        print("Starting Chengdu (hospital, insurer, bureau) and Ningbo (clearing centre, 2 insurers, bureau), each with its own chain ...", flush=True)
        regions.start(arguments.console_port, arguments.base_port, has_usual_ports=not arguments.once)
        regions.play()
    except (Failed, OSError, KeyError, ValueError, subprocess.SubprocessError) as error:
        print(f"\nFAILED: {error}", file=sys.stderr)
        regions.stop()
        return 1
    if arguments.once:
        regions.stop()
        print("\nEverything held.")
    else:
        regions.invite()
    return 0


if __name__ == "__main__":
    sys.exit(main())
