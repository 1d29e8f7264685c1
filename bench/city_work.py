"""What a city's hospitals ask of their nodes, and the check that the chain has kept what the nodes acknowledged."""
from __future__ import annotations

import base64
import json
import secrets
import threading
from concurrent.futures import ThreadPoolExecutor
from datetime import datetime, timedelta

from counter_split import ITEMS
from support import log_senders
from support.network import bundles, check
from support.questions import Questions
from support.settlement_files import Json, fixed_products
from support.settlement_network import ANSWER_MS, City, bill, person_number

AUDITOR = "regulator-compliance"
RECORDS = 4  # of each hospital
CONTENT = base64.b64encode(b"discharge summary " * 100).decode()
LOG_PERSONS, LINES_OF_PERSON = 263, 8  # 53 such logs an hour are 31 lines a second


class Work:
    def __init__(self, city: City, hospitals: list[str], insurers: list[str], clients_max: int) -> None:
        self.city, self.hospitals, self.insurers = city, hospitals, insurers
        # Each hospital has clients of its own, so that few connections are used again and again.
        self.clients = {name: Questions(city.net.programs.load, ANSWER_MS) for name in hospitals}
        self.free_clients = {name: threading.Semaphore(clients_max) for name in hospitals}
        self.records: list[str] = []
        self.accesses: dict[str, list[tuple[int, int]]] = {name: [] for name in hospitals}  # height and leaf
        self.claims: dict[int, Json] = {}  # the splits that the counters were told
        self.logs: list[int] = []

    def hospital(self, number: int) -> str:
        return self.hospitals[number % len(self.hospitals)]

    def ask_as_doctor(self, hospital: str, target: str, body: Json) -> Json:
        with self.free_clients[hospital]:
            answer, error = self.clients[hospital].ask(self.city.net.profile(f"{hospital}-doctor"), target, body | {"request_id": secrets.token_hex(16)})
        check(error is None, f"{hospital}: {error}")
        return answer

    def register(self, number: int) -> str:
        body = {"person": {"value": person_number(number)}, "class": "document", "level": 3, "content_base64": CONTENT}
        return self.ask_as_doctor(self.hospital(number), "/v1/records", body)["record"]

    def prepare(self, pool: ThreadPoolExecutor, claims: int) -> None:
        product = self.city.net.root / "product.json"
        product.write_text(json.dumps(fixed_products()["indemnity"] | {"to": "2099-12-31"}), encoding="utf-8")
        cover = bundles.today().isoformat(), (bundles.today() + timedelta(364)).isoformat()
        for index, insurer in enumerate(self.insurers[:claims]):
            persons = [person_number(number) for number in range(index, claims, len(self.insurers))]
            published = self.city.publish(insurer, product)
            for first in range(0, len(persons), 1000):
                self.city.enrol(insurer, published, persons[first:first + 1000], *cover)
        # All at once, so that each hospital's clients are started and connected before the load.
        self.records = list(pool.map(self.register, range(RECORDS * len(self.hospitals))))

    def access(self, number: int) -> None:
        number %= len(self.records)
        hospital = self.hospital(number)
        answer = self.ask_as_doctor(hospital, f"/v1/records/{self.records[number]}/read", {"purpose": "TREAT"})
        check(answer.get("content_base64") == CONTENT, f"{hospital} does not give the record's content: {answer}")
        self.accesses[hospital].append((answer["height"], answer["leaf"]))

    def settle(self, number: int) -> None:
        hospital, today = self.hospital(number), bundles.today().isoformat()
        step = {"from": today, "to": today, "invoices": [{"number": "1", "public": "30000.00", "items": ITEMS}]}
        split = self.city.settle(hospital, bill(f"ZY-{number}", person_number(number), step), wait_ms=30_000)
        check(split["complete"] and len(split["payers"]) == 1 and split["payers"][0]["to_hospital_fen"],
              f"{hospital}: the insurer has not agreed to pay: {split['payers']}")
        self.city.ask(f"{hospital}-registrar", f"/v1/stays/{split['stay']}/leave", {})
        self.claims[number] = split

    def report(self, number: int) -> None:
        lines, now = LOG_PERSONS * LINES_OF_PERSON, datetime.now(bundles.ZONE)
        text = "time,reader,person,action\n" + "".join(
            f"{(now - timedelta(hours=1 - line / lines)).isoformat(timespec='seconds')},D{line // 2 % 200},"
            f"{log_senders.person(number * LOG_PERSONS + line // LINES_OF_PERSON)},R\n" for line in range(lines))
        file = log_senders.write(self.city.net, f"log-{number}.csv", text)
        officer = f"{self.hospital(number)}-registrar"
        answer = self.city.net.cli(officer, "access", "send", file, "--system", "his")
        check(answer["accesses"] == lines, f"{officer}: the node has not taken all {lines} lines: {answer}")
        log_senders.report(self.city.net, officer=officer)
        self.logs.append(number)

    def recorded_accesses(self, hospital: str) -> set[tuple[int, int]]:
        target = f"/v1/audit/log?kind=reads_by_institution&id={self.city.net.institution(hospital)}&limit=1000"
        pages = [self.city.ask(AUDITOR, target)]
        while pages[-1].get("next") is not None:
            pages.append(self.city.ask(AUDITOR, f"{target}&after={pages[-1]['next']}"))
        return {(entry["height"], entry["leaf"]) for page in pages for entry in page["entries"]}

    def check_kept(self) -> None:
        for hospital, places in self.accesses.items():
            lost = len(places) - len(self.recorded_accesses(hospital).intersection(places))
            check(not lost, f"the regulator's node lacks {lost} of {len(places)} acknowledged accesses of {hospital}")
        for number, split in self.claims.items():
            insurer, told = self.insurers[number % len(self.insurers)], split["payers"][0]
            claim = self.city.ask(f"{insurer}-adjuster", f"/v1/claims/{told['claim']}")
            check(claim["state"] in ("decided", "paid", "closed"), f"{insurer} had decided this claim: {claim}")
            payers = self.city.ask(f"{self.hospital(number)}-registrar", f"/v1/stays/{split['stay']}")["payers"]
            check([payer["to_hospital_fen"] for payer in payers] == [told["to_hospital_fen"]], f"the counter was told {told}, but now {payers}")
        for number in self.logs:
            for person in (number * LOG_PERSONS, (number + 1) * LOG_PERSONS - 1):
                rows = self.city.ask(AUDITOR, "/v1/audit/person", {"person": {"value": log_senders.person(person)}})["reported"]
                check(sum(row["count"] for row in rows) == LINES_OF_PERSON, f"log {number} has {LINES_OF_PERSON} lines of a person, but the chain has {rows}")
        print(f"nothing is lost: accesses {sum(map(len, self.accesses.values())):,}, claims with their amounts {len(self.claims)}, "
              f"access logs {len(self.logs)} (checked by the first and the last person of each)")
