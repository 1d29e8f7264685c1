"""A shared product and its public figures: signatures, persons by day, and the sums of months with a corrected and a voided
decision."""

import json
import pathlib
import sys
from datetime import date

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import insured_stays
from support import network
from support.dashboard import counted, figures
from support.network import bundles, check
from support.settlement_network import bill, calendar, person_number

LEAD, ADJUSTER, CLERK = "insurer-a-registrar", "insurer-a-adjuster", "hospital-a-registrar"
INSURERS = ["insurer-a", "insurer-b", "insurer-c"]
NODES = ["hospital-a", *INSURERS, "bureau"]
INSTITUTIONS = ["hospital-a:Hospital:hospital:vote", *(f"{name}:Insurer {name[-1].upper()}:insurer:vote" for name in INSURERS),
                "bureau:Bureau:medical_insurance+regulator:observe"]
TERMS = {"purposes": ["HPAYMT"], "classes": ["bill"]}
# County, year of birth, persons. The first eleven are the patients.
FIRST_DAY = [("海曙区", 1980, 11), ("海曙区", 1950, 6), ("海曙区", 2015, 4), ("江北区", 2015, 12), ("北仑区", 1980, 9), ("", 1995, 1)]


class Scene:
    def __init__(self, net, days):
        self.net, self.days = net, days
        self.product = ""
        self.persons = []

    def ask(self, profile, target, body=None):
        answer, error = self.net.questions.ask(self.net.profile(profile), target, body)
        check(error is None, f"{target}: {error}")
        return answer

    def text(self, profile, *arguments):
        return self.net.run(self.net.programs.cli, "--profile", self.net.profile(profile), *arguments).stdout

    def enrol(self, groups):
        lines = []
        for county, year, count in groups:
            for _ in range(count):
                self.persons.append(person_number((year - 1950) * 10_000 + len(self.persons)))
                lines.append({"person": {"value": self.persons[-1]}, "from": self.days.today.isoformat(), "to": "2026-12-31"}
                             | ({"county": county} if county else {}))
        self.agree("insurer-a", [one["person"]["value"] for one in lines[:11]])
        self.ask(LEAD, "/v1/policies", {"product": self.product, "lines": lines, **TERMS})

    def agree(self, insurer, persons):
        self.ask("bureau-officer", "/v1/agreed-lists", {"persons": persons, "grantee": self.net.institution(insurer), "to": "2029-01-01", **TERMS})

    def bill(self, number, person, amount, version=1):
        day = self.days.today.isoformat()
        invoice = {"number": "1", "public": "0", "items": [{"name": "surgery", "class": "A", "amount": amount}]}
        return bill(f"ZY-{number:06}", self.persons[person], {"from": day, "to": day, "invoices": [invoice]}, version)

    def settle(self, bundle, query=""):
        split = self.ask(CLERK, f"/v1/counter/settle?wait_ms=30000{query}", bundle)
        check(split["complete"], f"the insurer has decided: {split}")

    def statistics(self, what, holds, node="insurer-c"):
        """As a node that is not the lead insurer's shows them."""
        last = {}

        def probe():
            last.update(self.ask(f"{node}-compliance", f"/v1/products/{self.product}/statistics"))
            return holds(last)

        try:
            network.wait_for(what, 60, probe)
        except network.Failed as failed:
            raise network.Failed(f"{failed}: {last}") from None
        return last


def shared_terms():
    terms = json.loads((insured_stays.ROOT / "examples/products/full-indemnity.json").read_text(encoding="utf-8"))
    terms["classes"] = [{"id": 0, "name": {"zh": "成人", "en": "adult"}, "age_from": 18, "premium": "100.00"},
                        {"id": 1, "name": {"zh": "少儿", "en": "minor"}, "age_to": 17, "premium": "60.00"}]
    terms["sharers"] = [{"institution": "Insurer B", "share": "0.3"}, {"institution": "Insurer C", "share": "0.1234"}]
    terms["provenance"] += [{"path": path, "kind": "assumed", "source": "test"} for path in ("classes", "sharers")]
    return terms


def publish_shared(scene):
    net = scene.net
    terms, file, copy, changed = (net.root / f"{name}.json" for name in ("terms", "shared", "copy", "changed"))

    def refused(words, profile, *arguments):
        answer = net.cli(profile, "product", *arguments, fine=(1, 2, 3))
        check(words in answer["message"], f"{arguments}: {answer} instead of '{words}'")

    terms.write_text(json.dumps(shared_terms() | {"sharers": [{"institution": "Hospital", "share": "0.3"}]}))
    refused("'Hospital' is not the name of exactly one insurer", LEAD, "publish", terms, "--output", file)
    terms.write_text(json.dumps(shared_terms() | {"waiting_days": 1}))
    net.cli(LEAD, "product", "publish", terms, "--output", changed)
    terms.write_text(json.dumps(shared_terms()))
    refused("sharer_signature_missing", LEAD, "publish", terms)
    scene.product = net.cli(LEAD, "product", "publish", terms, "--output", file)["product"]
    copy.write_text(file.read_text())

    shown = scene.text("insurer-b-adjuster", "product", "approve", file)
    check('"10000.00"' in shown and "you bear      30 %" in shown and file.read_text() == copy.read_text(), f"reading signs nothing: {shown}")
    refused("compliance officer signs", "insurer-b-adjuster", "approve", file, "--sign")
    refused("no co-insurer", "hospital-a-compliance", "approve", file, "--sign")
    net.cli("insurer-b-registrar", "product", "approve", file, "--sign")
    refused(": Insurer C must sign", LEAD, "send", file)
    net.cli("insurer-c-compliance", "product", "approve", copy, "--sign")

    signatures = json.loads(file.read_text())["cosignatures"] | json.loads(copy.read_text())["cosignatures"]
    changed.write_text(json.dumps(json.loads(changed.read_text()) | {"product": scene.product, "cosignatures": signatures}))
    refused("cosignature_invalid", LEAD, "send", changed)
    net.cli(LEAD, "product", "send", file, copy)
    network.wait_for("the hospital has the terms", 30, lambda: net.cli(CLERK, "product", "list")["products"][0]["versions"][0]["name"])
    listed = scene.text(CLERK, "product", "list")
    check("Insurer B 30 %" in listed and "Insurer C 12.34 %" in listed and "whatever" not in listed, f"the list names the sharers: {listed}")


def pairs(rows, name):
    return [(one[name], one["persons"]) for one in rows]


def days_of_persons(scene):
    """The insurer's node is killed after two days of enrolments, and reports the second one two days late."""
    net = scene.net
    scene.enrol(FIRST_DAY)
    found = scene.statistics("the chain counts at once", lambda one: one["persons"] == 43)
    check((found["not_reported"], found["counties"], found["persons_not_reported_since"]) == (43, [], None), f"today: {found}")
    scene.days.go_to(date(2026, 1, 26))
    found = scene.statistics("the first day is reported", lambda one: one["not_reported"] == 0)
    check(pairs(found["counties"], "county") == [("海曙区", 21), ("江北区", 12), ("other", 10)], f"counties: {found}")
    check(pairs(found["age_bands"], "age_band") == [("0-17", 12), ("40-59", 11), ("other", 20)], f"ages: {found}")
    scene.enrol([("江北区", 1960, 10)])
    net.kill("insurer-a")
    scene.days.go_to(date(2026, 1, 29))
    scene.statistics("the silence shows", lambda one: one["persons_not_reported_since"] == "2026-01-26")
    net.start("insurer-a")
    found = scene.statistics("the node catches up", lambda one: one["not_reported"] == 0)
    check(pairs(found["counties"], "county") == [("江北区", 22), ("海曙区", 21), ("other", 10)], f"counties: {found}")
    check([(one["day"], one["paid"]) for one in found["days"]] == [("2026-01-25", 43), ("2026-01-26", 10)], f"days: {found}")
    check(found["premium_fen"] == 37 * 10000 + 16 * 6000, f"the premium: {found}")

    population = net.root / "counties.csv"
    population.write_bytes("区县,常住人口\n海曙区,\"1,000\"\n江北区,200\n镇海区,800\n合计,2000\n".encode("gb18030"))
    shown = net.cli(CLERK, "product", "statistics", scene.product[:8], "--population", population)
    rates = {one["county"]: one.get("participation") for one in shown["counties"]}
    check(rates == {"江北区": 110000, "海曙区": 21000, "镇海区": 0, "other": None} and shown["participation"] == 26500, f"rates: {shown}")
    population.write_text("海曙区,1000\n江北区,many\n", encoding="utf-8")
    wrong = net.cli(CLERK, "product", "statistics", scene.product, "--population", population, fine=(1, 2))
    check("line 2" in wrong["message"], f"a wrong line is named: {wrong}")


def decide_alone(scene):
    """The lead insurer pays 800.00 while hospital and regulator are away. Another insurer waits for the same bill."""
    net, person = scene.net, scene.persons[10]
    net.cli("bureau-officer", "catalog", "publish", insured_stays.ROOT / "examples/catalog/icd10-clinical-to-insurance.json")
    other = net.cli("insurer-b-adjuster", "product", "publish", insured_stays.ROOT / "examples/products/full-indemnity.json")["product"]
    scene.agree("insurer-b", [person])
    line = {"person": {"value": person}, "from": scene.days.today.isoformat(), "to": "2026-12-31"}
    scene.ask("insurer-b-registrar", "/v1/policies", {"product": other, "lines": [line], **TERMS})
    net.equal_roots()
    bundle = scene.bill(10, 10, "800.00")
    bundles.resources(bundle, "Condition")[0]["code"]["coding"][0]["code"] = "K80.200"  # two codes fit it, so persons decide
    file = net.root / "stay.json"
    file.write_text(json.dumps(bundle))
    claims = {one["insurer"]: one["claim"] for one in net.cli(CLERK, "discharge", file)["discharges"][0]["claims"]}
    for name, state in (("insurer-a", "in_review"), ("insurer-b", "opened")):
        network.wait_for(f"the claim of {name} is {state}", 60,
                         lambda: net.cli(f"{name}-adjuster", "claim", "show", claims[net.institution(name)])["state"] == state)
    net.kill("hospital-a", "bureau")
    claim = claims[net.institution("insurer-a")]
    net.cli(ADJUSTER, "claim", "review", claim, "--verdict", "accept", "--reason", "the record says which")
    network.wait_for("the lead insurer decides alone", 90, lambda: net.cli(ADJUSTER, "claim", "show", claim)["state"] != "in_review")
    return claim


def months_of_payouts(scene):
    net = scene.net
    for number in range(10):
        scene.settle(scene.bill(number, number, f"{1000 + number}.01"))
    scene.settle(scene.bill(0, 0, "400.00", version=2), "&bill_version=1")
    claim = decide_alone(scene)

    def challenges():
        return sum(one["operation"] == "claims.challenge" for one in net.cli(ADJUSTER, "claim", "timeline", claim)["entries"])

    scene.days.go_to(date(2026, 2, 1))
    january = scene.statistics("January is opened", lambda one: one["paid_fen"])["months"][0]
    check(january["amount_fen"] == 40000 + 904509, f"the corrected bill and nine others, not the lone decision: {january}")
    parts = {one["name"]: one["amount_fen"] for one in january["parts"]}
    check(parts == {"Insurer A": 544605, "Insurer B": 283352, "Insurer C": 116552}, f"rounded down; the lead bears the rest: {parts}")
    network.wait_for("the other insurer disputes the lone decision", 60, lambda: challenges() == 1, every=0.5)
    scene.days.go_to(date(2026, 2, 7))
    network.wait_for("it is void", 60, lambda: challenges() == 2, every=0.5)

    net.start("hospital-a", "bureau")
    net.equal_roots()
    scene.settle(scene.bill(20, 0, "200.00"))
    scene.days.go_to(date(2026, 3, 1))
    found = scene.statistics("February waits", lambda one: one["payouts_wait"])
    check(found["payouts_not_opened_since"] == "2026-02", f"February has one payout: {found}")
    for number in range(1, 10):
        scene.settle(scene.bill(20 + number, number, "200.00"))
    scene.days.go_to(date(2026, 4, 1))
    found = scene.statistics("February is opened with March", lambda one: not one["payouts_not_opened_since"], node="hospital-a")
    months = [(one["month"], one["opened_with"], one["amount_fen"]) for one in found["months"][1:]]
    check(months == [("2026-02", "2026-03", None), ("2026-03", "2026-03", 200000)], f"without the voided payout: {months}")
    events = scene.ask("insurer-b-adjuster", "/v1/feed?after=0&kinds=product")["events"]
    check(events and events[-1]["product"] == scene.product, f"a sharer's feed has the reports: {events}")
    shown = scene.text(CLERK, "product", "statistics", scene.product)
    check(all(text in shown for text in ("11,445.09", "245.6 %", "in the sum of 2026-03", "2,833.52")), f"for people: {shown}")


def months_of_dashboard(scene):
    scene.net.equal_roots()
    months = counted(scene.net, "bureau-compliance", f"?from=2026-01&insurer={scene.net.institution('insurer-a')}")["months"]
    found = [figures(one, "name insured claims automatic at_counter") for one in months]
    check(found == [("2026-01", 53, 11, 10, 10), ("2026-02", 53, 1, 1, 1), ("2026-03", 53, 9, 9, 9), ("2026-04", 53, 0, 0, 0)], f"months: {found}")
    found = [figures(one["payouts"], "published_fen in_later_sum with_earlier_months") for one in months[:3]]
    check(found == [(944509, False, False), (None, True, False), (200000, False, True)], f"published sums: {found}")
    total = counted(scene.net, "bureau-compliance", "?from=2026-01")["total"]
    check(figures(total, "stays claims") == (21, 22), f"a stay with two claims counts once: {total}")

    def agrees_with_alarms():
        alarms = scene.ask("bureau-compliance", "/v1/audit/overdue")["deadlines"]
        late = {one["claim"] for one in alarms if one["claim"] and one["debtor"] and one["open"]}
        return late and counted(scene.net, "bureau-compliance", "?from=2026-01")["total"]["overdue"] == len(late)

    network.wait_for("the claim with the void decision is overdue", 60, agrees_with_alarms, every=0.5)


def amounts_from_regulator(scene):
    """The regulator signs in the hospital's place, and the insurer never sends the hospital the amounts."""
    net = scene.net
    bundle = scene.bill(40, 1, "300.00")
    bundles.resources(bundle, "Condition")[0]["code"]["coding"][0]["code"] = "K80.200"
    claim = scene.ask(CLERK, "/v1/discharges", bundle)["discharges"][0]["claims"][0]["claim"]
    net.equal_roots()
    network.wait_for("persons must decide", 60, lambda: net.cli(ADJUSTER, "claim", "show", claim)["state"] == "in_review")
    net.kill("hospital-a")
    net.cli(ADJUSTER, "claim", "review", claim, "--verdict", "accept", "--reason", "the record says which")
    network.wait_for("the regulator signs", 90, lambda: net.cli(ADJUSTER, "claim", "show", claim)["state"] != "in_review")
    net.kill("insurer-a")
    net.start("hospital-a")

    def pays():
        split = net.cli(CLERK, "counter", "show", "ZY-000040", fine=None)
        return [one.get("pays_fen") for one in split.get("payers", [])]

    network.wait_for("the hospital knows the payout", 60, lambda: pays() == [30000], every=1)


def test(make, options):
    with calendar(options, date(2026, 1, 25)) as days:
        net = make(institutions=INSTITUTIONS, parameters=["countersign_silence_ms=10000", "regulator_silence_ms=10000"])
        net.start(*NODES)
        scene = Scene(net, days)
        publish_shared(scene)
        days_of_persons(scene)
        months_of_payouts(scene)
        months_of_dashboard(scene)
        amounts_from_regulator(scene)
        net.equal_roots()
    print("the figures of a shared product add up")


network.main(test)
