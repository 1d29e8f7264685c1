"""Recomputed years, erasures, risk flags and other steps that came with protocol version 4. Most return the questions whose answers
must stay. Bills are those of hospital B, so the accounts of hospital A have the sums that stored_work.py expects."""

import json
from typing import Any

from claims import accounts
import release_steps as steps
from release_steps import ADJUSTER, OFFICER, day, person
from support import evaluators, flagged, regions, settlement_network
from support.log_senders import write
from support.network import ACCEPT, Network, bundles, check, wait_for

Question = tuple[str, list[str], str | None]  # profile, command, member of the answer
HOSPITAL, CLERK, DOCTOR, SECURITY = "hospital-b", "hospital-b-registrar", "hospital-b-doctor", "hospital-a-security"
TWO_PAYERS, OVERPAID, DEAD, MARKED, STOPPED, ERASED, TO_ERASE, UNCONSCIOUS, VISITOR = (person(number) for number in range(60, 69))
LAB_YEAR = 2024


def configure(net: Network) -> tuple[str, ...]:
    """Returns the names of the settings, which have paths of this machine."""
    (net.root / "lab").mkdir()
    write(net, f"lab/{LAB_YEAR}.csv", "person,admitted,discharged,diagnosis,total,paid_by_basic,class_c\n" + "".join(
        f"{person(n, 1980)},{LAB_YEAR}-{n % 12 + 1:02}-01,{LAB_YEAR}-{n % 12 + 1:02}-09,C34.9,30000.00,9000.00,10000.00\n" for n in range(200)))
    net.configure("bureau", lab_folder=json.dumps(str(net.root / "lab")))
    return ("lab_folder",)


def of_payers(net: Network, amount: str) -> list[int | None]:
    """For the second stay of the person with two payers."""
    return [one.get(amount) for one in net.cli(CLERK, "counter", "show", "ZY-61")["payers"]]


def bill_for_two_payers(number: int, amount: float) -> dict[str, Any]:
    return accounts.bill_of(number, TWO_PAYERS, amount, f"ZY-{number}")


def first_stays(net: Network, product: str) -> str:
    """Later steps change these stays, policies and records. Returns the policy that will end."""
    policy, *_ = steps.enrol(net, product, [DEAD, TWO_PAYERS, MARKED, STOPPED])
    steps.enrol(net, net.publish(bundles.product("full-indemnity") | {"payer_rank": 50}, "insurer-b"), [DEAD, TWO_PAYERS], "insurer-b")
    net.equal_roots()
    for number, amount in ((60, 8000.0), (61, 5000.0)):
        accounts.settle(net, bill_for_two_payers(number, amount), HOSPITAL)
    check(of_payers(net, "pays_fen") == [200_000, 300_000], "the first payer has reached its limit")
    record = evaluators.put_record(net, ERASED)["record"]
    evaluators.consent_to_hospital(net, ERASED)
    net.cli(DOCTOR, "record", "read", record, "--request")
    return policy


def erasure_rows(net: Network, of_person: str) -> list[dict[str, Any]]:
    return net.cli(OFFICER, "audit", "erasure", "--person", of_person)["records"]


def ask_for_erasure(net: Network, of_person: str) -> None:
    net.cli(OFFICER, "record", "erase", "--person", of_person, "--form", "SC-1")
    wait_for("a clerk delivers the notice", 30,
             lambda: "erasure" in [one["kind"] for one in net.cli(OFFICER, "notice", "deliver", "--person", of_person)["notices"]])
    wait_for("the time to object begins", 30, lambda: erasure_rows(net, of_person)[0]["reason"] != "notice")


def erasures(net: Network) -> list[Question]:
    """One is done, and one still waits for an objection."""
    wait_for("both holders answer", 90, lambda: sorted(one["state"] for one in erasure_rows(net, ERASED)[0]["copies"]) == ["destroyed", "kept"])
    evaluators.put_record(net, TO_ERASE)
    ask_for_erasure(net, TO_ERASE)
    return [(OFFICER, ["audit", "erasure", "--person", one], "records") for one in (ERASED, TO_ERASE)]


def reopened_payer(net: Network, bill: dict[str, Any]) -> list[Question]:
    """The first stay frees 1,000.00 of the first payer's limit. So both payers decide again on the second stay, whose bill is unchanged."""
    accounts.settle(net, bill, HOSPITAL, corrects=1)
    wait_for("the later payer decides again", 90, lambda: of_payers(net, "granted_fen") == [300_000, 200_000])
    return [(CLERK, ["counter", "show", "ZY-61"], "payers")]


def set_off(net: Network, product: str) -> list[Question]:
    """The bank has paid 3,000.00 too much, and the next stay sets off 1,000.00 of it. A repayment is booked too high."""
    steps.enrol(net, product, [OVERPAID])
    net.equal_roots()
    first = steps.wait(net, steps.report(net, 62, OVERPAID, [("surgery", 5000.0, "A")], HOSPITAL), "paid", "closed")
    accounts.post(net, CLERK, "/v1/counter/settle?refund=0&bill_version=1&wait_ms=30000", accounts.bill_of(62, OVERPAID, 2000.0))
    second = steps.wait(net, steps.report(net, 63, OVERPAID, [("drug", 1000.0, "A")], HOSPITAL), "paid", "closed")
    (row,) = accounts.post(net, ADJUSTER, "/v1/claims/details", {"claims": [second]})["claims"]
    check(row["outcome"] == "set_off", f"the second stay: {row}")
    booking = net.cli(ADJUSTER, "claim", "money-back", first, "--amount", "510.00", "--reference", "V4-962")["decision"]
    net.cli(ADJUSTER, "claim", "cancel-money-back", first, "--decision", booking, "--right-amount", "150.00", "--reason", "录入有误")
    return [(ADJUSTER, ["claim", "explain", claim], "decisions") for claim in (first, second)]


def second_end(net: Network, policy: str) -> list[Question]:
    """The insurer that records the death gets no claim on the later stay, and the other one learns of it from the bureau's register."""
    for reason, last_day in (("request", day(100)), ("death", day(-1))):
        steps.by_officer(net, "end", policy, "--reason", reason, "--last-day", last_day, "--form", f"S-{last_day}")
    net.cli(CLERK, "discharge", write(net, "dead.json", json.dumps(accounts.bill_of(64, DEAD, 700.0))), ACCEPT)
    wait_for("the death opens a case", 60,
             lambda: "possible_death" in [one["case"] for one in net.cli("insurer-b-adjuster", "claim", "cases")["cases"]])
    return [(ADJUSTER, ["policy", "show", policy], None), ("insurer-b-adjuster", ["claim", "cases"], "cases")]


def emergency_access(net: Network) -> list[Question]:
    record = evaluators.put_record(net, UNCONSCIOUS, HOSPITAL)["record"]
    opened = net.cli("hospital-a-doctor", "record", "request", record, "--person", UNCONSCIOUS, "--emergency", "昏迷")
    check("content_base64" in opened, f"the record opens without a consent: {opened}")
    wait_for("the access waits for a review", 30,
             lambda: "emergency" in [one["topic"] for one in net.cli("hospital-a-compliance", "risk", "list")["flags"]])
    return [("bureau-auditor", ["audit", "emergencies"], "hospitals"), ("hospital-a-compliance", ["risk", "list"], "flags")]


def risk_flags(net: Network) -> list[Question]:
    """Under published rules, a mark is closed and a stop stays open."""
    net.cli("insurer-a-compliance", "risk", "publish", flagged.write_rules(net))
    marked = flagged.report(net, 65, MARKED, flagged.MARKED, HOSPITAL)
    steps.wait(net, flagged.report(net, 66, STOPPED, flagged.STOPPED, HOSPITAL), "in_review")
    flag = next(one["flag"] for one in net.cli(ADJUSTER, "risk", "list")["flags"] if one["claim"] == marked)
    net.cli(ADJUSTER, "risk", "close", flag, "--result", "unfounded", "--reason", "有医嘱")
    return [(ADJUSTER, ["risk", "list", "--state", "all"], member) for member in ("flags", "rules")]


def laboratory(net: Network) -> list[Question]:
    """Question and answer are public files."""
    question = net.cli(ADJUSTER, "lab", "ask", "--year", LAB_YEAR, "--by", "outside_catalogue")["question"]
    wait_for("the bureau has the question", 60, lambda: net.cli(OFFICER, "lab", "show", question, fine=None).get("state") == "open")
    net.cli(OFFICER, "lab", "approve", question, "--total", "6000000.00", "--class-c", "2000000.00")
    wait_for("the answer", 60, lambda: net.cli(ADJUSTER, "lab", "show", question)["state"] == "answered")
    return [(ADJUSTER, ["lab", "show", question], "table")]


def exported_stay(net: Network) -> list[Question]:
    """Of hospital A, since a clearing centre exports nothing. The patient's home region runs only for this step, and is not stored."""
    home = regions.Region(net.programs, regions.HOME, "Home", 1, {regions.OFFICE: "hospital+pharmacy"})
    try:
        home.net.configure(regions.OFFICE, region_office="true")
        home.start()
        home.entry["office"] = home.net.cli("office-registrar", "region", "list")["own_entry"]["office"]
        chain = json.loads(net.profile(OFFICER).read_text(encoding="utf-8"))["chain_id"]
        home.publish_directory(home.entry, {"code": regions.AWAY, "name": "Here", "chain_id": chain})
        net.cli(OFFICER, "catalog", "publish", home.net.root / "regions.json")
        wait_for("the hospital has the directory", 60, lambda: net.cli(steps.CLERK, "region", "list", fine=None).get("regions"))
        home.enrol("insurer-0", settlement_network.publish_examples(home, ["indemnity"])["insurer-0"], [VISITOR], day(), day(30))
        home.follow(regions.OFFICE, "insurer-0")
        bill = write(net, "visitor.json", json.dumps(accounts.bill_of(68, VISITOR, 4000.0, "ZY-68")))
        split = net.cli(steps.CLERK, "counter", "settle", bill, "--region", regions.HOME, "--form", "Y-1", "--wait-ms", 30000)
        check(split["complete"] and split["payers"][0]["pays_fen"], f"the home region pays: {split}")
        net.cli(steps.CLERK, "counter", "leave", "ZY-68", "--paid", f"{split['due_now_fen'] / 100:.2f}")
        net.cli(steps.CLERK, "region", "account", "--month", day()[:7])
    finally:
        home.close()
    return [(steps.CLERK, ["region", "list"], "regions"), (steps.CLERK, ["counter", "show", "ZY-68"], "payers")]


def several_join(net: Network, port: int) -> list[Question]:
    """Their nodes never start, so the network takes no product of format 4 afterwards."""
    names = ["east", "west"]
    cards = [net.cli(SECURITY, "keys", "new", net.root / name, "--short-name", name, "--name", name, "--kind", "insurer", "--observer",
                     "--host", "127.0.0.1", "--mesh-port", port + 2 * at, "--api-port", port + 2 * at + 1, "--joins", net.genesis,
                     "--region", regions.AWAY, "--test-keystores")["card"] for at, name in enumerate(names)]
    evaluators.vote(net, "--add", *cards)
    wait_for("one vote admits both", 60, lambda: set(names) <= {one["name"] for one in net.cli(SECURITY, "gov", "nodes")["institutions"]})
    return [(SECURITY, ["gov", "nodes"], "institutions")]
