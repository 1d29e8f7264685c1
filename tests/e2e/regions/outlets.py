"""Clinics and pharmacies without a node settle through a clearing centre, and see nothing of each other."""

import itertools
import json
import pathlib
import sys
from datetime import date

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import network
from support.network import bundles, check
from support.region_scenes import BILL, BY_TOWN, BY_TOWN_LATER, SMALLER, TOWN, back_up, expect, found_in, restore
from support.regions import HOME, OFFICE, Region
from support.settlement_files import text
from support.settlement_network import bill, calendar, publish_examples
from traffic import made_up_person

DAY = "2026-05-18"  # of the example sale
CALLS = bundles.EXAMPLES / "national-interface"
SECURITY, COMPLIANCE, CLERK = (f"{OFFICE}-{role}" for role in ("security", "compliance", "registrar"))
SERIALS = itertools.count(1)
OWN_ROUTES = {"POST /v1/counter/cover", "POST /v1/counter/preview", "POST /v1/counter/settle", "POST /v1/discharges", "POST /v1/stays/query",
              "GET /v1/stays/*", "POST /v1/stays/*/reverse", "POST /v1/stays/*/leave", "POST /v1/claims/*/letter", "GET /v1/ids",
              "GET /v1/regions/accounts"}


class Outlet:
    def __init__(self, city, code, name):
        self.city, self.net, self.code, self.title = city, city.net, code, f"{code} {name}"
        entry = self.net.cli(CLERK, "region", "list")["own_entry"]["office"]
        self.files = json.loads(self.net.run(self.net.programs.cli, "--json", "outlet", "new", self.net.root / f"outlet-{next(SERIALS)}", "--code", code, "--name", name,
                                             "--office", entry["address"], "--fingerprint", entry["fingerprint"], "--genesis", self.net.genesis).stdout)

    def add(self, profile=SECURITY, fine=(0,)):
        answer = self.net.cli(profile, "outlet", "add", self.files["card"], fine=fine)
        self.member = answer.get("member")
        return answer

    def printed(self, *command, fine=(0,)):
        return self.net.run(self.net.programs.cli, "--profile", self.files["profile"], *command, fine=fine).stdout

    def run(self, *command, fine=(0,)):
        return json.loads(self.printed("--json", *command, fine=fine))

    def refused(self, words, *command):
        answer = self.run(*command, fine=(1, 2, 3))
        check(words in json.dumps(answer, ensure_ascii=False), f"{command[:2]} does not say '{words}': {answer}")
        return answer

    def ask(self, target, body=None):
        return self.city.questions.ask(self.files["profile"], target, body)

    def settle(self, file, *options):
        return self.run("counter", "settle", file, "--wait-ms", 20_000, *options)

    def shows(self, stay, **values):
        self.city.wait(f"{stay} has {values}", lambda: found_in(self.run("counter", "show", stay), values) == values)

    def account(self):
        (own,) = self.run("region", "account")["accounts"]
        return own


def write(city, content):
    file = city.net.root / f"{next(SERIALS)}.json"
    file.write_text(json.dumps(content), encoding="utf-8")
    return file


def insured(city):
    person = made_up_person(9_300_000 + next(SERIALS))
    city.enrol(TOWN, city.products[TOWN], [person], DAY, "2026-12-31")
    city.follow(OFFICE, TOWN)
    return person


def stay(number, person, amount=BILL, has_code=False):
    invoices = [{"number": "1", "public": "0", "items": [{"name": "项目", "class": "C", "amount": text(amount)}]}]
    out = bill(number, person, {"from": DAY, "to": DAY, "invoices": invoices})
    if not has_code:
        del bundles.resources(out, "Claim")[0]["identifier"][0]
    return out


def admission(city):
    first, second = Outlet(city, "H33020500017", "江北诊所"), Outlet(city, "H33020500018", "很长的名字" * 10)
    first.refused("not_authorized", "counter", "cover", "--person", insured(city))
    check("clearing centre" in first.add("bureau-security", fine=(3,))["message"], "only a clearing centre has outlets")
    first.add(CLERK, fine=(3,))
    city.net.cli(SECURITY, "member", "enrol", first.files["card"], fine=(1, 2))
    check(not first.add()["repeated"] and first.add()["repeated"] and not second.add()["repeated"], "a card counts once")
    check("member suspend" in Outlet(city, first.code, "冒名").add(fine=(1, 3))["message"], "a code has one key")
    card = pathlib.Path(first.files["card"])
    renamed = write(city, json.loads(card.read_text(encoding="utf-8")) | {"name": "另一家"})
    check("admitted as" in city.net.cli(SECURITY, "outlet", "add", renamed, fine=(1,))["message"], "a card changes no name")
    keys = [one["key"] for one in city.net.cli(SECURITY, "member", "list")["members"]]
    check(first.files["key"] not in keys, "an outlet's key signs nothing on the chain")
    return first, second


def equal_numbers_are_paid(city, first, second):
    person = insured(city)
    expect(first.run("counter", "cover", "--person", person)["policies"][0], state="ready")
    stays = []
    for outlet in (first, second):
        file = write(city, stay("ZY-1", person if outlet is first else insured(city)))
        expect(outlet.run("counter", "preview", file), patient_pays_fen=BILL - BY_TOWN)
        split = expect(outlet.settle(file), complete=True, to_hospital_fen=[BY_TOWN], number=f"{outlet.code}/ZY-1")
        expect(outlet.settle(file), repeated=True, bill_version=1)
        outlet.refused("receipt_above_bill", "counter", "leave", "ZY-1", "--paid", text(BILL + 100))
        expect(outlet.run("counter", "leave", split["stay"][:12], "--paid", text(BILL - BY_TOWN)), due_now_fen=0)
        stays.append(split)
    printed = first.printed("counter", "print", "ZY-1")
    check("江北诊所 结算单" in printed and printed.count("6,000.00") > 1, f"the sheet and the letter: {printed}")
    expect(second.run("counter", "reverse", "ZY-1", "--wait-ms", 20_000), pays_fen=[0], due_now_fen=BY_TOWN - BILL)
    first.shows("ZY-1", pays_fen=[BY_TOWN], bill_version=1)
    expect(first.account(), sum_fen=BY_TOWN, name=first.title)
    check([row["stay_number"] for row in first.account()["rows"]] == ["ZY-1"] and second.account()["sum_fen"] == 0, "each has its own rows")
    owed = {one["name"]: one["sum_fen"] for one in city.net.cli(CLERK, "region", "account")["accounts"]}
    check(len(owed) == 2 and owed[first.title] == BY_TOWN, f"the centre owes each: {owed}")
    return person, stays[0]


def is_hidden(split, outlet):
    stay_id, claim = split["stay"], split["payers"][0]["claim"]
    for target, body in ((f"/v1/stays/{stay_id}", None), (f"/v1/stays/{claim}", None), (f"/v1/stays/{stay_id}/leave", {}),
                         (f"/v1/stays/{stay_id}/reverse", {}), (f"/v1/claims/{claim}/letter", {})):
        answer, error = outlet.ask(target, body)
        check(answer is None and "no such stay" in error, f"{target}: {answer} {error}")
    found = [outlet.ask(f"/v1/ids?kinds=encounter,claim&digits={stay_id[:8]},{claim[:8]}"), outlet.ask("/v1/stays/query", {"number": split["number"]})]
    check(found[0][0] == {"ids": []} and found[1][0]["stays"] == [], f"another outlet's stay is found: {found}")
    check(stay_id not in json.dumps(outlet.account()), "an account names no stay of another outlet")


def outlets_are_apart(city, first, second, person, split):
    is_hidden(split, second)
    for body in ({"person": {"value": person}}, {"name": "张三"}, {"number": ""}):
        check("only by their numbers" in second.ask("/v1/stays/query", body)[1], f"a search by {body}")
    # At one outlet, this would be a second stay of the person at one time.
    same_time = stay("ZY-1", person, SMALLER)
    bundles.resources(same_time, "Encounter")[0]["identifier"][0]["value"] = "ZY-2"
    check(first.run("counter", "preview", write(city, same_time))["faults"], "an outlet's own stays are compared")
    check(not second.run("counter", "preview", write(city, same_time))["faults"], "those of another are not")
    check(first.code not in json.dumps(expect(second.settle(write(city, same_time)), bill_version=1)), "no answer names another outlet")
    copied = insured(city)
    for outlet, number, amount, state in ((first, "ZY-7", BILL, "agreed"), (second, "ZY-8", BILL - 1, "person_decides")):
        bundle = stay(number, copied, amount)
        bundles.resources(bundle, "Claim")[0]["identifier"][0]["value"] = "00731204"
        expect(outlet.settle(write(city, bundle)), state=[state])
    copied = insured(city)
    for outlet, number, hour, state in ((first, "58812399", 9, "agreed"), (second, "No.58812399", 15, "person_decides")):
        bundle = stay(f"ZY-{hour}", copied)
        bundles.resources(bundle, "Claim")[0]["identifier"][0]["value"] = number
        bundles.resources(bundle, "Encounter")[0]["period"] = {"start": f"{DAY}T{hour:02}:00:00+08:00", "end": f"{DAY}T{hour:02}:30:00+08:00"}
        expect(outlet.settle(write(city, bundle)), state=[state])
    coded = stay("ZY-3", insured(city), has_code=True)
    first.settle(write(city, coded))
    for command in ("preview", "settle"):
        answer = json.dumps(second.run("counter", command, write(city, coded), fine=(0, 3)))
        check(first.code not in answer and ("invoice_already_reported" in answer or command == "preview"), f"an invoice counts once: {answer}")


def other_routes_refuse(city, outlet):
    routes = city.ask(CLERK, "/v1/routes")["routes"]
    names = {f"{one['method']} {one['path']}" for one in routes}
    check(OWN_ROUTES < names and len(names) > 100, "the node lists its routes")
    for name in sorted(names - OWN_ROUTES):
        method, path = name.split()
        answer, error = outlet.ask(path.replace("*", "00" * 32), None if method == "GET" else {})
        check(answer is None and "not_authorized" in error, f"{name}: {answer} {error}")
    check("no drafts" in outlet.ask(f"/v1/counter/settle?draft_id={'00' * 16}", {})[1], "the centre's drafts are not an outlet's")


def costs_are_bounded(city, outlet):
    tasks = city.net.cli(CLERK, "task", "list")["tasks"]
    for command in (("discharge",), ("counter", "settle")):
        outlet.refused("fhir", *command, write(city, {"resourceType": "Bundle", "id": command[0]}))
        undated = stay(f"X-{command[0]}", insured(city))
        bundles.resources(undated, "Encounter")[0]["period"]["start"] = "junk"
        for bundle in (undated, stay(f"Y-{command[0]}", "1")):
            outlet.run(*command, write(city, bundle), fine=(1, 2, 3))
    check(len(city.net.cli(CLERK, "task", "list")["tasks"]) == len(tasks), "an unreadable file is no task of the centre")
    many = [{"number": str(one), "public": "0", "items": [{"name": "项目", "class": "C", "amount": "1"}]} for one in range(9)]
    outlet.refused("at most 8 invoices", "counter", "preview", write(city, bill("ZY-9", insured(city), {"from": DAY, "to": DAY, "invoices": many})))
    split = outlet.settle(write(city, stay("ZY-9", insured(city))))
    errors = [outlet.ask(f"/v1/stays/{split['stay']}/leave", {"paid_fen": BILL - BY_TOWN})[1] for _ in range(17)]
    check(errors[:16] == [None] * 16 and "16 times a day" in errors[16], f"the writes about one stay are limited: {errors}")


def versions_need_an_order(city, outlet):
    person = insured(city)
    first, corrected = (write(city, stay("ZY-4", person, amount)) for amount in (BILL, SMALLER))
    outlet.settle(first)
    stopped = outlet.refused("order_unknown", "counter", "settle", corrected)
    expect(outlet.settle(corrected, "--accept", stopped["fingerprint"]), bill_version=2, pays_fen=[BY_TOWN_LATER])
    outlet.refused("earlier version", "counter", "settle", first)
    # The number comes again, for another patient and day.
    other = stay("ZY-4", insured(city))
    for resource in (*bundles.resources(other, "Encounter"), *bundles.resources(other, "Claim")):
        resource["period" if "period" in resource else "billablePeriod"] = {"start": "2026-05-10T08:00:00+08:00", "end": "2026-05-10T09:00:00+08:00"}
    bundles.resources(other, "Claim")[0]["item"][0]["servicedDate"] = "2026-05-10"
    bundles.resources(other, "Claim")[0]["identifier"][0]["value"] = "2"
    expect(outlet.run("discharge", write(city, other))["discharges"][0], corrected=False, bill_version=1)
    two = [call for name in ("visit", "sale") for call in json.loads((CALLS / f"{name}.json").read_text(encoding="utf-8"))]
    outlet.refused("one stay, visit or sale", "discharge", write(city, two))


def kinds_of_bills(city, clinic):
    (call,) = json.loads((CALLS / "sale.json").read_text(encoding="utf-8"))
    person = call["output"]["setlinfo"]["certno"]
    terms = bundles.product("group-outpatient") | {"from": "2026-01-01"}
    terms["liabilities"][0]["reports"] = ["outpatient", "pharmacy_sale"]
    terms["groups"][0] |= {"amount": "0.00", "tiers": [{"above": "0.00", "ratio": "0.8"}]}
    city.enrol(TOWN, city.publish(TOWN, write(city, terms)), [person], DAY, "2026-12-31")
    city.follow(OFFICE, TOWN)
    pharmacy = Outlet(city, "P99999900002", "示例药店")
    pharmacy.add()
    clinic.refused(pharmacy.code, "counter", "preview", write(city, [call | {"fixmedins_code": pharmacy.code}]))
    clinic.refused("only sales", "counter", "settle", CALLS / "sale.json")
    pharmacy.refused("only sales", "counter", "settle", write(city, stay("ZY-1", person)))
    visit = bill("MZ-1", person, {"kind": "outpatient", "from": DAY, "to": DAY,
                                  "invoices": [{"number": "1", "public": "0", "items": [{"name": "化验", "class": "A", "amount": "200"}]}]})
    clinic.run("discharge", write(city, visit))
    clinic.shows("MZ-1", visit=True, complete=True, by_bank_fen=[16_000])
    return pharmacy


def audits_name_the_outlet(city, first, second, person):
    for profile in (COMPLIANCE, "bureau-compliance"):
        rows = [one for one in city.net.cli(profile, "audit", "person", "--number", person)["accesses"] if one["reader_name"] == OFFICE]
        named = {(one["member"], one.get("member_name", "")[:12]) for one in rows}
        check({(one.member, one.code) for one in (first, second)} <= named, f"{profile} finds both outlets: {named}")
    log = city.net.cli(COMPLIANCE, "audit", "staff")["entries"]
    done = {one["action"] for one in log if one.get("member_name") == first.title}
    check({"counter cover", "counter settle", "counter leave", "discharge"} <= done, f"the staff log has {done}")


def restored_centre(city, first, second, pharmacy, known):
    backup = back_up(city, OFFICE)
    file = write(city, stay("ZY-6", insured(city)))
    lost = first.settle(file)
    first.run("counter", "leave", "ZY-6")
    sale = expect(pharmacy.settle(CALLS / "sale.json"), complete=True, to_hospital_fen=[6_400])
    pharmacy.run("counter", "leave", sale["stay"])
    city.net.cli(CLERK, "region", "account", "--month", DAY[:7], "--paid", pharmacy.code, "BANK-1", "--amount", "64.00")
    restore(city, OFFICE, backup)
    check({"enter_transfers", "enter_outlet_bills"} <= {one["name"] for one in city.recovery_task["facts"]}, "its staff learn what is lost")
    city.wait("the centre has the amounts", lambda: first.ask("/v1/regions/accounts")[0])
    check(first.account()["may_lack_stays"], "the account says that it may be incomplete")
    for split in (known, lost):
        is_hidden(split, second)
    expect(second.settle(write(city, stay("ZY-6", insured(city)))), bill_version=1, to_hospital_fen=[BY_TOWN])
    (stopped,) = first.refused("order_unknown", "discharge", file)["discharges"]
    first.run("discharge", file, "--accept", stopped["fingerprint"])
    expect(first.run("counter", "leave", "ZY-6", "--paid", text(BILL - BY_TOWN)), due_now_fen=0)
    first.shows(lost["stay"], complete=True, pays_fen=[BY_TOWN])
    check("ZY-6" in [row["stay_number"] for row in first.account()["rows"]], "the bill brings its row back")
    is_hidden(lost, second)
    # The calls say what the patient owed before insurance, and not what the counter has collected.
    (stopped,) = pharmacy.refused("order_unknown", "discharge", CALLS / "sale.json")["discharges"]
    pharmacy.run("discharge", CALLS / "sale.json", "--accept", stopped["fingerprint"])
    pharmacy.shows(sale["stay"], receipt_missing=True, paid_fen=0, due_now_fen=0)


def new_key(city, outlet, split):
    city.net.cli(SECURITY, "member", "suspend", outlet.member)
    outlet.refused("not_authorized", "counter", "show", split["stay"])
    successor = Outlet(city, outlet.code, "江北诊所")
    successor.add()
    expect(successor.run("counter", "show", "ZY-1"), stay=split["stay"])


def test(_, options):
    with calendar(options, date.fromisoformat(DAY)):
        city = Region(options, HOME, "Ningbo", 1, {OFFICE: "hospital+pharmacy"})
        try:
            city.net.configure(OFFICE, region_office="true")
            city.start()
            city.products = publish_examples(city, ["town"])
            first, second = admission(city)
            person, split = equal_numbers_are_paid(city, first, second)
            outlets_are_apart(city, first, second, person, split)
            other_routes_refuse(city, second)
            costs_are_bounded(city, second)
            versions_need_an_order(city, first)
            pharmacy = kinds_of_bills(city, first)
            audits_name_the_outlet(city, first, second, person)
            restored_centre(city, first, second, pharmacy, split)
            new_key(city, first, split)
        finally:
            city.close(options.keep)


if __name__ == "__main__":
    network.main(test)
