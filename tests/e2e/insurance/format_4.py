"""Beside nodes of release 0.4, a product of format 4 is refused and all else goes on. After their upgrade it is published, and bills
carry their facts. The old programs are in the shared test data."""
from __future__ import annotations

import argparse
import json
import sys
from datetime import timedelta
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[1]))
from support import network, stored_networks
from support.bill_facts import product_with_case, with_facts
from support.network import bundles, check
from support.region_scenes import back_up, restore
from support.settlement_files import Json
from support.settlement_network import CONSENT_TERMS, City, bill
from traffic import made_up_person

NEW, OLD, INSURER = "hospital-a", "hospital-b", "insurer-0"
FULL, BY_CASE = 100_000, 60_000


class Stay:
    def __init__(self, city: City, hospital: str, number: int) -> None:
        self.city, self.hospital, self.person, self.number = city, hospital, made_up_person(9_300_000 + number), f"ZY-{number}"
        self.day, self.end = bundles.today().isoformat(), (bundles.today() + timedelta(300)).isoformat()

    def enrol(self, product: str) -> Stay:
        self.city.enrol(INSURER, product, [self.person], self.day, self.end)
        self.city.follow(self.hospital, INSURER)
        return self

    def file(self, **facts: str) -> Json:
        invoice = {"number": "1", "public": "0", "items": [{"name": "surgery", "class": "A", "amount": "1000.00"}]}
        return with_facts(bill(self.number, self.person, {"from": self.day, "to": self.day, "invoices": [invoice]}), **facts)

    def settles(self, what: str, version: int, pays: int, names: int | None = None, **facts: str) -> None:
        split = self.city.settle(self.hospital, self.file(**facts), wait_ms=30_000, bill_version=names)
        found = split["bill_version"], [one["pays_fen"] for one in split["payers"]]
        check(found == (version, [pays]), f"{what}: {split}")


def restart(city: City, node: str, program: Path | None = None) -> None:
    city.net.kill(node)
    city.net.own_programs[node] = program or city.net.programs.node
    city.start(node)


def lacks(city: City, node: str, *names: str) -> None:
    city.wait(f"{node} sees {names} without format 4", lambda: sorted(city.net.status(node)["without_format_4"]) == list(names))


def play(city: City, old_program: Path) -> None:
    net = city.net
    plain = net.publish(bundles.product("full-indemnity"), INSURER)
    stays = [Stay(city, hospital, number).enrol(plain) for number, hospital in enumerate((NEW, OLD), 1)]
    for stay in stays:
        preview = city.ask(f"{stay.hospital}-registrar", "/v1/counter/preview", stay.file(settled="no"))
        check([one["pays_fen"] for one in preview["payers"]] == [FULL], f"an insurer of 0.4 answers a preview: {preview}")
        stay.settles("an insurer of 0.4 pays a bill that states facts", 1, FULL, settled="no")

    restart(city, INSURER)
    lacks(city, INSURER, OLD)
    file = net.root / "new-terms.json"
    file.write_text(json.dumps(product_with_case(settled=["no"], hospital_grade=["3"])), encoding="utf-8")
    refusal = net.cli(f"{INSURER}-adjuster", "product", "publish", file, fine=(3,))["message"]
    check(f"announced: {OLD}." in refusal, f"the refusal names the old node: {refusal}")
    printed = net.run(net.programs.cli, "--profile", net.profile(f"{INSURER}-compliance"), "node", "status", fine=None).stdout
    check(f"not announced by {OLD}" in printed, f"so does the status: {printed}")

    restart(city, OLD)
    lacks(city, INSURER)
    restart(city, "bureau", old_program)
    lacks(city, INSURER, "bureau")
    restart(city, "bureau")
    lacks(city, INSURER)
    backup = back_up(city, OLD)
    net.kill(OLD)
    restart(city, INSURER)
    lacks(city, INSURER)
    product = city.publish(INSURER, file)  # a node that is off stops nothing
    city.start(OLD)
    for stay in stays:
        city.follow(stay.hospital, INSURER)
        stay.settles("the format alone makes no version", 1, FULL, settled="no")

    stay = Stay(city, NEW, 3).enrol(product)
    preview = city.ask(f"{NEW}-registrar", "/v1/counter/preview", stay.file(settled="no"))
    check([one["pays_fen"] for one in preview["payers"]] == [BY_CASE], f"a preview has the facts of bill and option: {preview}")
    stay.settles("the option states the grade", 1, BY_CASE, settled="no")
    net.configure(NEW, bill_facts='{hospital_grade = "2"}')
    restart(city, NEW)
    stay.settles("another option makes no version", 1, BY_CASE, settled="no")
    stay.settles("a changed fact is a correction", 2, FULL, names=1, settled="yes")
    Stay(city, NEW, 4).enrol(product).settles("after a restart too, the bill comes before the option", 1, BY_CASE, settled="no", hospital_grade="3")

    waiting = Stay(city, OLD, 5)
    line = {"person": {"value": waiting.person}, "from": waiting.day, "to": waiting.end}
    city.ask(f"{INSURER}-registrar", "/v1/policies", {"product": product, "lines": [line], **CONSENT_TERMS})
    reported = city.ask(f"{OLD}-registrar", "/v1/discharges", waiting.file(settled="no", hospital_grade="3"))["discharges"][0]
    check(not reported["claims"], f"the stay waits for a consent: {reported}")
    city.agree(INSURER, [waiting.person], waiting.end)
    net.cli(f"{INSURER}-registrar", "policy", "confirm")
    city.wait("the stay is filed", lambda: city.ask(f"{OLD}-registrar", "/v1/discharges", waiting.file(settled="no", hospital_grade="3"))["discharges"][0]["claims"])
    waiting.settles("a stay that waited has its facts", 1, BY_CASE, settled="no", hospital_grade="3")

    completed = Stay(city, NEW, 6).enrol(product)
    completed.settles("the option's grade rules the case out", 1, FULL)
    completed.settles("added facts correct a bill, and show that it is newer", 2, BY_CASE, settled="no", hospital_grade="3")

    restore(city, OLD, backup)
    Stay(city, OLD, 7).enrol(product).settles("a backup from before the product loses no fact", 1, BY_CASE, settled="no", hospital_grade="3")


def test(_network: object, options: argparse.Namespace) -> int:
    programs = Path(options.data) / "release-dbe27630" / "programs.tar.zst"
    if not network.old_programs_run(programs):
        return network.SKIPPED
    city = City(options, 1, {NEW: "hospital"}, observers=[OLD])
    try:
        stored_networks.unpack(city.net, programs)
        city.net.own_programs = dict.fromkeys((OLD, INSURER), city.net.root / "baoliand")
        city.net.configure(NEW, bill_facts='{hospital_grade = "3"}')
        city.start()
        play(city, city.net.root / "baoliand")
    finally:
        city.close(options.keep)
    return 0


if __name__ == "__main__":
    network.main(test)
