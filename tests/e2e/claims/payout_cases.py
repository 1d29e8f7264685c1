"""Late consents, changed bills and ends of cover change what a year grants. What needs a person opens a case (docs/spec/payouts.md).
Enrolments and products that would cause such payouts are refused."""

import itertools
import json
import pathlib
import shutil
import sys
from datetime import date

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from consortium.join import has_snapshot
from support import evaluators
from support import network
from support.network import bundles, check
from support.settlement_network import City, bill, calendar

# The city's insurer is also a hospital.
HOSPITAL, TOWN, PRIVATE = "hospital-a", "group", "insurer-0"
OFFICER, REGISTRAR, ADJUSTER = "bureau-officer", f"{TOWN}-registrar", f"{TOWN}-adjuster"
TERMS = {"purposes": ["HPAYMT"], "classes": ["bill", "clinical_summary", "document"], "level_max": 3}
FIRST, LAST, TODAY = "2027-01-01", "2027-12-31", "2027-03-10"
NUMBERS = itertools.count(1)
PERSONS = ["honest", "late", "reversed", "limit", "dead", "dying", "renewed", "gap", "lapsed", "again", "own", "twice", "deceased"]


def new_number():
    digits = f"99999919500312{next(NUMBERS):03}"
    return digits + "10X98765432"[sum(int(one) * 2 ** (17 - place) for place, one in enumerate(digits)) % 11]


def product(example, **more):
    out = bundles.product(example) | {"from": FIRST, "to": LAST} | more
    known = {one["path"] for one in out["provenance"]}
    out["provenance"] += [{"path": path, "kind": "assumed", "source": "a test"} for path in more if path not in known]
    return out


def rest_product():
    """Pays all that the city leaves."""
    out = product("full-indemnity", payer_rank=30, total_limit="900000.00")
    out["liabilities"][0]["limit"] = "900000.00"
    return out


# 20 % above 6,000 a year, and 80 % above 20,000.
CITY = product("tyynb-2023")
WAITING = product("full-indemnity", waiting_days=30, renewal_gap_days=0)


class Scene:
    def __init__(self, city, days):
        self.city, self.net, self.days = city, city.net, days
        self.person = {name: new_number() for name in PERSONS}
        self.policy = {}
        self.town, self.waiting = (city.publish(TOWN, self.file(json.dumps(one))) for one in (CITY, WAITING))
        self.rest = city.publish(PRIVATE, self.file(json.dumps(rest_product())))
        self.agree(TOWN, [name for name in PERSONS if not name.startswith("late")])
        self.agree(PRIVATE, PERSONS)
        self.enrol(TOWN, self.town, [name for name in PERSONS if name not in ("renewed", "gap", "lapsed")])
        self.enrol(TOWN, self.town, ["renewed"], last="2027-02-28")
        self.enrol(TOWN, self.waiting, ["gap", "lapsed"], last="2027-01-31")
        self.enrol(TOWN, self.waiting, ["gap"], first="2027-03-01")
        self.enrol(TOWN, self.waiting, ["lapsed"], first="2027-02-01")
        self.enrol(PRIVATE, self.rest, ["honest", "late", "limit", "own", "deceased"])

    def file(self, text):
        path = self.net.root / f"file-{next(NUMBERS)}.csv"
        path.write_text(text, encoding="utf-8")
        return path

    def agree(self, insurer, names):
        persons = [self.person[name] for name in names]
        self.city.ask(OFFICER, "/v1/agreed-lists", {"persons": persons, "grantee": self.net.institution(insurer), "to": "2030-12-31", **TERMS})

    def enrol(self, insurer, product_id, names, first=FIRST, last=LAST):
        lines = [{"person": {"value": self.person[name]}, "from": first, "to": last} for name in names]
        policies = self.city.ask(f"{insurer}-registrar", "/v1/policies", {"product": product_id, "lines": lines, **TERMS})["policies"]
        self.policy.update({(insurer, name): policy for name, policy in zip(names, policies)})

    def by_officer(self, *arguments):
        file = self.net.root / f"change-{next(NUMBERS)}.json"
        self.net.cli(REGISTRAR, "policy", *arguments, "--output", file)
        self.city.follow("bureau", TOWN)
        self.net.cli(OFFICER, "policy", "approve", file)
        self.net.cli(REGISTRAR, "policy", "send", file)

    def end(self, name, reason, last_day):
        self.by_officer("end", self.policy[TOWN, name], "--reason", reason, "--last-day", last_day, "--form", "F-1")

    def bill(self, name, stay, amount, first, last=None):
        """An amount of 0 reverses the stay."""
        invoices = [{"number": "1", "public": "0", "items": [{"name": "耗材", "class": "C", "amount": str(amount)}]}] if amount else []
        return bill(f"ZY-{name}-{stay}", self.person[name], {"from": first, "to": last or first, "invoices": invoices})

    def settle(self, name, stay, amount, first=None, last=None, refund=None, at=HOSPITAL):
        """The patient pays and leaves. Returns the payers' claims."""
        self.city.follow(at, TOWN)
        bundle = self.bill(name, stay, amount, first or f"2027-02-{2 * stay:02}", last)
        stay_id = self.city.settle(at, bundle, wait_ms=10_000, refund=refund, anyway=True)["stay"]
        clerk = f"{at}-registrar"
        split = self.city.wait(f"the split of {name}", lambda: (one := self.net.cli(clerk, "counter", "show", stay_id))["complete"] and one)
        self.net.cli(clerk, "counter", "leave", stay_id, f"--paid={(split['paid_fen'] + split['due_now_fen']) / 100:.2f}")
        return [one["claim"] for one in split["payers"]]

    def cases(self, insurer, name=None):
        found = self.net.cli(f"{insurer}-adjuster", "claim", "cases")["cases"]
        return sorted(one["case"] for one in found if name is None or one["policy"] == self.policy[insurer, name])

    def expect(self, insurer, name, *wanted):
        try:
            self.city.wait("the cases", lambda: self.cases(insurer, name) == sorted(wanted))
        except network.Failed:
            check(False, f"{insurer} has the cases {wanted} of {name}: {self.cases(insurer, name)}")

    def year(self, insurer, name, granted, overpaid=0):
        """In yuan."""
        def amounts():
            year = self.net.cli(f"{insurer}-adjuster", "policy", "show", self.policy[insurer, name], fine=None).get("year", {})
            return year.get("granted_fen"), year.get("overpayment_fen")

        try:
            self.city.wait("the year", lambda: amounts() == (100 * granted, 100 * overpaid))
        except network.Failed:
            check(False, f"{insurer} grants {name} {granted} and has overpaid {overpaid}: {amounts()} fen")

    def audit_holds(self, claim, why):
        """The audit rightly fails until the insurer has decided again after a change of cover."""
        self.city.wait(why, lambda: self.net.cli(f"{TOWN}-compliance", "audit", "payout", claim, "--open", fine=(0, 5))["holds"])

    def close(self, insurer, claim, *options, fine=(0,)):
        return self.net.cli(f"{insurer}-adjuster", "claim", "close-case", claim, "--reason", "已线下结清", *options, fine=fine)

    def text(self, profile, *arguments):
        return self.net.run(self.net.programs.cli, "--profile", self.net.profile(profile), *arguments).stdout


def honest_year(scene):
    """Two payers, bills out of order, and corrections after which each payout is right. The last story finds no case of this person."""
    scene.settle("honest", 2, 30000)
    scene.settle("honest", 1, 20000)
    scene.settle("honest", 2, 40000)
    scene.settle("honest", 1, 10000)


def released_limit(scene):
    """The private insurer has paid the second bill, for which the city's limit is free again."""
    scene.settle("limit", 1, 1266500)
    scene.settle("limit", 2, 50000)
    scene.settle("limit", 1, 12665)
    scene.year(TOWN, "limit", 36932)
    scene.year(PRIVATE, "limit", 62665 - 36932)


def own_stay(scene):
    sent = scene.net.cli(REGISTRAR, "discharge", scene.file(json.dumps(scene.bill("own", 1, 50000, "2027-02-02"))))["discharges"][0]
    check([one["insurer"] for one in sent["claims"]] == [scene.net.institution(PRIVATE)] and "cannot countersign" in sent["message"], sent)
    scene.city.wait("the other insurer does not wait", lambda: scene.city.claim(PRIVATE, sent["claims"][0]["claim"]).get("state") in ("paid", "closed"))
    scene.expect(TOWN, "own", "own_stay")
    check(len(scene.settle("own", 2, 20000)) == 2, "a stay at another hospital gets its claim")


def late_consent(scene):
    """The private insurer is away when the city decides, and for the next stories."""
    scene.late_claim, = scene.settle("late", 1, 50000)
    scene.city.wait("the private insurer is done", lambda: scene.city.claim(PRIVATE, scene.late_claim)["state"] != "opened")
    evaluators.stop(scene.net, PRIVATE)
    scene.agree(TOWN, ["late"])
    scene.net.cli(REGISTRAR, "policy", "confirm")
    scene.year(TOWN, "late", 26800)
    scene.decided_height = scene.net.status(TOWN)["certified_height"]


def changed_year(scene):
    scene.settle("reversed", 1, 20000)
    second, = scene.settle("reversed", 2, 20000)
    scene.settle("reversed", 1, 0)
    scene.year(TOWN, "reversed", 2800, overpaid=13200)
    scene.expect(TOWN, "reversed", "overpayment")
    plain = scene.city.ask(ADJUSTER, f"/v1/cases?claim={second}")
    check([one["case"] for one in plain["cases"]] == ["overpayment"] and "_fen" not in json.dumps(plain), f"amounts only on request: {plain}")
    check("access_height" in scene.city.ask(ADJUSTER, f"/v1/cases?claim={second}&amounts=1"), "and as a recorded access")
    check("13,200.00" in scene.text(ADJUSTER, "claim", "cases"), "the list names the amount")
    scene.settle("reversed", 3, 20000)
    scene.year(TOWN, "reversed", 18800)
    scene.expect(TOWN, "reversed")  # the third bill has set it off


def ends_of_cover(scene):
    scene.settle("dead", 1, 50000)
    scene.end("dead", "death", "2027-02-01")
    scene.year(TOWN, "dead", 0, overpaid=26800)
    scene.expect(TOWN, "dead", "overpayment")

    scene.end("dying", "death", "2027-02-05")
    scene.settle("dying", 1, 50000, "2027-02-01", "2027-02-06")
    scene.expect(TOWN, "dying", "cover_ends_in_stay")

    scene.settle("renewed", 1, 50000, "2027-02-25", "2027-03-02")
    scene.expect(TOWN, "renewed", "cover_ends_in_stay")
    scene.net.cli(ADJUSTER, "policy", "manual-review", scene.policy[TOWN, "renewed"], "--reason", "有争议")
    scene.by_officer("enrol-past", "--product", scene.town, "--person", scene.person["renewed"], "--from", "2027-03-01", "--to", LAST)
    scene.expect(TOWN, "renewed")
    marked = scene.net.cli(ADJUSTER, "policy", "manual-review")["policies"]
    check([one["reason"] for one in marked] == ["有争议"] * 2, f"the renewal is under manual review too: {marked}")


def preview_after_death(scene):
    """One insurer has recorded the death, and the discharge is booked on the next day."""
    def preview(last):
        answer = scene.city.ask(f"{HOSPITAL}-registrar", "/v1/counter/preview", scene.bill("deceased", 1, 50000, "2027-02-01", last))
        return answer["complete"], [one["state"] for one in answer["payers"]]

    scene.end("deceased", "death", "2027-02-05")
    scene.city.follow(HOSPITAL, TOWN)
    scene.city.wait("the other insurer has fetched the death", lambda: preview("2027-02-06")[1][-1] == "person_decides")
    check(preview("2027-02-05") == (True, ["agreed"] * 2), "a stay that ends on the day of the death")
    check(preview("2027-02-06") == (False, ["person_decides"] * 2), "the preview promises no amount")


def unbroken_cover(scene):
    scene.settle("gap", 1, 3000, "2027-03-05")
    scene.by_officer("enrol-past", "--product", scene.waiting, "--person", scene.person["gap"], "--from", "2027-02-01", "--to", "2027-02-28")
    scene.year(TOWN, "gap", 3000)

    claim, = scene.settle("lapsed", 1, 3000, "2027-02-05")
    scene.end("lapsed", "death", "2027-01-20")
    scene.year(TOWN, "lapsed", 0, overpaid=3000)
    scene.audit_holds(claim, "the decision was right before the earlier policy was ended")

    scene.end("twice", "request", "2027-06-30")
    claim, = scene.settle("twice", 1, 30000, "2027-02-05")
    scene.end("twice", "death", "2027-01-20")
    scene.audit_holds(claim, "the blocks have the days that the policy had between two ends")


def second_policy(scene):
    scene.settle("again", 1, 50000)
    scene.end("again", "request", TODAY)
    scene.enrol(TOWN, scene.town, ["again"], first="2027-03-11")
    scene.days.go_to(date(2027, 3, 12))
    scene.settle("again", 2, 50000, "2027-03-11")
    scene.year(TOWN, "again", 66800)  # both policies form one year, with one deductible

    version = ("product", "publish", scene.file(json.dumps(CITY | {"cover_basis": "admission"})), "--product", scene.town, "--version-number", 2)
    check("--change-cover-basis" in scene.net.cli(ADJUSTER, *version, fine=(1, 2, 3))["message"], "another basis is refused")
    check(scene.net.cli(ADJUSTER, *version, "--change-cover-basis")["version"] == 2, "the option allows it")


def wait_until_checked(scene, insurer):
    scene.city.wait("all payouts are checked", lambda: (scene.city.try_to_ask(f"{insurer}-adjuster", "/v1/cases")[0] or {}).get("payouts_checked"))


def snapshot_and_reindex(scene):
    """The private insurer never sees the block in which the city decided."""
    net = scene.net

    def is_in_snapshots():
        """A node joins with the first snapshot that is offered, so each peer needs a later one. A recorded access adds a block."""
        net.cli(ADJUSTER, "policy", "show", scene.policy[TOWN, "late"])
        return all(has_snapshot(net, name, above=scene.decided_height) for name in net.processes)

    network.wait_for("a snapshot after the city's decision", 180, is_in_snapshots, every=0)
    for part in ("store", "log", "snapshots"):
        shutil.rmtree(net.data(PRIVATE) / part, ignore_errors=True)
    net.start(PRIVATE, options=["--join"])
    scene.city.wait("it joins", lambda: (net.status(PRIVATE, quiet=True) or {}).get("base_height", 0) >= scene.decided_height)
    wait_until_checked(scene, PRIVATE)
    scene.year(PRIVATE, "late", 50000 - 26800)

    before = scene.cases(TOWN)
    evaluators.stop(net, TOWN)
    net.run(net.programs.node, "--reindex", "--config", net.directory / "nodes" / TOWN / "node.toml")
    net.start(TOWN)
    wait_until_checked(scene, TOWN)
    scene.expect(TOWN, None, *before)
    for name in ("honest", "reversed", "again"):
        check(not scene.cases(TOWN, name), f"no case of {name}: {scene.cases(TOWN, name)}")


def pages_and_own_stay(scene):
    whole = scene.city.ask(ADJUSTER, "/v1/cases")["cases"]
    paged, after = [], ""
    while after is not None:
        page = scene.city.ask(ADJUSTER, "/v1/cases?limit=1" + (after and f"&after={after}"))
        paged, after = paged + page["cases"], page["next"]
    check(paged == whole and whole[-1]["case"] == "own_stay", f"the pages give the whole list: {paged}")
    check(whole[-1]["stay"] in scene.text(ADJUSTER, "claim", "cases"), "a case without a claim shows its stay")
    scene.close(TOWN, whole[-1]["stay"])
    check(not scene.cases(TOWN, "own"), "it is closed by its stay")


STORIES = [honest_year, released_limit, own_stay, late_consent, changed_year, ends_of_cover, unbroken_cover, second_policy,
           snapshot_and_reindex, preview_after_death, pages_and_own_stay]


def test(_make, options):
    with calendar(options, date.fromisoformat(FIRST)) as days:
        city = City(options, 1, {HOSPITAL: "hospital", "hospital-b": "hospital", TOWN: "hospital+insurer"})
        network.NODES[:] = city.nodes
        try:
            for name in city.nodes:
                city.net.configure(name, snapshot_heights=100, snapshot_gap_s=0)
            city.start()
            scene = Scene(city, days)
            days.go_to(date.fromisoformat(TODAY))
            for story in STORIES:
                story(scene)
                print(f"{story.__name__}: ok", flush=True)
        except network.Failed:
            print(*(f"--- {name}\n{city.net.tail(name)}" for name in (TOWN, PRIVATE, HOSPITAL)), sep="\n")
            raise
        finally:
            city.close(options.keep)


if __name__ == "__main__":
    network.main(test)
