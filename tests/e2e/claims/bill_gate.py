"""The checks of a bill at the hospital: an outdated bill or a probable copy is stopped on every route, with its code, and honest bills pass."""

import datetime
import itertools
import json
import pathlib
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import evaluators
from support import network
from insurance import policy_import
from support.network import bundles, check
from support.settlement_network import bill

CLERK = "hospital-a-registrar"
REPORT, SETTLE = "/v1/discharges", "/v1/counter/settle"
SERIALS = itertools.count(1)
TODAY = bundles.today()


def new_person():
    return policy_import.number("19700101", next(SERIALS))


def stay(person, number, invoices, first=(20, "08:00"), last=(15, "10:00"), has_code=True, **details):
    """`invoices`: yuan by number. `first`, `last`: days before today, and the time; without one, only the date."""
    def time(days, hour=None):
        return f"{TODAY - datetime.timedelta(days)}" + (f"T{hour}:00+08:00" if hour else "")

    lines = [{"number": "", "public": "0", "items": [{"name": name, "class": "C", "amount": str(yuan)}]}
             for name, yuan in zip(("耗材", "药品", "检查"), invoices.values())]
    bundle = bill(number, person, {"from": time(first[0]), "to": time(last[0]), "invoices": lines})
    bundles.resources(bundle, "Encounter")[0]["period"] = {"start": time(*first), "end": time(*last)}
    for claim, invoice in zip(bundles.resources(bundle, "Claim"), invoices):
        claim["identifier"][1]["value"] = invoice
        if not has_code:
            del claim["identifier"][0]
    return bundles.with_details(bundle, **details)


def file_of(*stays):
    entries = []
    for index, one in enumerate(stays, 1):
        text = json.dumps(one["entry"]).replace("urn:uuid:0000", f"urn:uuid:{index:04x}")
        entries += json.loads(text.replace("published-case", f"stay-{index}").replace('"invoice-', f'"invoice-{index}-'))
    return stays[0] | {"entry": entries}


def ask(net, target, body):
    status, answer = net.post(CLERK, target, body)
    check(status == 200, f"{target}: {status} {answer}")
    return answer


def codes(answer):
    return [one["code"] for one in answer["faults"]]


def passes(net, bundle, query=""):
    answer, = ask(net, REPORT + query, bundle)["discharges"]
    check(answer["outcome"] != "rejected" and (query or not answer["faults"]), f"the bill is stopped: {answer}")
    return answer


def insists(net, bundle, route=REPORT):
    """A clerk names the reported version, and accepts what she is shown."""
    target = f"{route}?bill_version={ask(net, REPORT + '/check', bundle)['bills'][0]['bill_version']}"
    query = ""
    for _ in range(3):
        answer = net.post(CLERK, target + query, bundle)[1]
        answer, = answer.get("discharges", [answer])
        if "fingerprint" not in answer:
            break
        query = f"&accept={answer['fingerprint']}"
    check(not answer.get("code"), f"the bill is stopped: {answer}")
    return answer


def corrects(net, bundle):
    """The bill names the reported version, and has no fault."""
    version = ask(net, REPORT + "/check", bundle)["bills"][0]["bill_version"]
    answer = passes(net, bundle, f"?bill_version={version}")
    check(answer["corrected"] and not answer["faults"], answer)
    return answer


def replacing(bundle, old):
    bundles.resources(bundle, "Claim")[-1]["related"] = [{"claim": {"identifier": {"value": old}}, "relationship": {"coding": [{"code": "prior"}]}}]
    return bundle


def updated(bundle, hours_ago=0):
    for claim in bundles.resources(bundle, "Claim"):
        claim["meta"] = {"lastUpdated": (datetime.datetime.now(bundles.ZONE) - datetime.timedelta(hours=hours_ago)).isoformat()}
    return bundle


def listed(net, number=None):
    return [one["code"] for one in net.cli(CLERK, "stay", "rejected")["stays"] if number in (None, one["number"])]


def close(net, number=None):
    for one in net.cli(CLERK, "stay", "rejected")["stays"]:
        if number in (None, one["number"]):
            ask(net, f"/v1/rejected-stays/{one['id']}/close", {})


def stays_of(net, number):
    return ask(net, "/v1/stays/query", {"number": number, "all": True})["stays"]


def totals(net, number):
    return [net.cli(CLERK, "counter", "show", one["id"])["total"] // 100 for one in stays_of(net, number)]


def is_stopped(net, bundle, *wanted):
    """On each route, with the same codes. Then a clerk closes its task."""
    status, refusal = net.post(CLERK, SETTLE, bundle)
    report, = ask(net, REPORT, bundle)["discharges"]
    check((status, refusal.get("code"), report["outcome"], report["code"]) == (409, "bill_has_faults", "rejected", "bill_has_faults"),
          f"{wanted}: {refusal} {report}")
    found = [codes(one) for one in (refusal, report, ask(net, "/v1/counter/preview", bundle), ask(net, REPORT + "/check", bundle)["bills"][0])]
    first = list(wanted[:1] if wanted[0] in ("earlier_version", "order_unknown") else wanted)  # a report asks about the order first
    check(found == [first] * 2 + [list(wanted)] * 2, f"settle, report, preview and check find {found}, not {wanted}")
    check(("fingerprint" in refusal) == ("fingerprint" in report) == (first != ["earlier_version"]), f"only an outdated bill is no task: {refusal}")
    close(net, report["encounter"])


def old_file(net):
    person, today = new_person(), {"first": (0, "00:01"), "last": (0, "00:02")}
    policy, = net.enrol([person], product=net.publish(bundles.product("full-indemnity")))
    first, second = (stay(person, "A", {"101": yuan}, **today) for yuan in (9000, 900))

    def settled(bundle, version):
        split = ask(net, f"{SETTLE}?wait_ms=30000&bill_version={version}", bundle)
        check(split["payers"][0]["state"] == "agreed", f"the insurer decides: {split}")
        return split

    settled(first, 0)
    split = settled(second, 1)
    is_stopped(net, first, "earlier_version")
    is_stopped(net, stay(person, "A", {"101": 9000}, **(today | {"last": (0, "00:03")})), "order_unknown")
    file = net.root / "first.json"
    file.write_text(json.dumps(first), encoding="utf-8")
    check(codes(net.cli(CLERK, "discharge", file, fine=(3,))["discharges"][0]) == ["earlier_version"], "the command has exit code 3")
    check(passes(net, second)["repeated"] and totals(net, "A") == [900], "the correction stands")
    granted = net.cli("insurer-a-adjuster", "policy", "show", policy)["paid_fen"]
    check(granted <= split["payers"][0]["pays_fen"] <= 90000, f"and so does its payout: {granted}")

    reverse = f"/v1/stays/{split['stay']}/reverse?wait_ms=30000"
    check(net.post(CLERK, reverse, {})[1]["code"] == "request_conflict", "without a number, a reversal means the first bill")
    ask(net, reverse, {"bill_version": 2})
    is_stopped(net, second, "earlier_version")
    is_stopped(net, stay(person, "A", {"0101": 800}, **today), "order_unknown")  # the clerk has not seen this issue
    back = "discharge", file, "--bill-version", 3
    stopped, = net.cli(CLERK, *back, fine=(3,))["discharges"]
    check(codes(stopped) == ["order_unknown"] and totals(net, "A") == [0], f"going back is a contradiction: {stopped}")
    accepted, = net.cli(CLERK, *back, "--accept", stopped["fingerprint"])["discharges"]
    check(accepted["corrected"] and accepted["bill_version"] == 4 and totals(net, "A") == [9000], f"a person insists: {accepted}")
    corrects(net, stay(person, "A", {"101": 7000}, **today))
    net.cli(CLERK, *back, "--accept", stopped["fingerprint"], fine=(3,))
    check(totals(net, "A") == [7000], "a late retry undoes no correction")
    refused, = ask(net, REPORT + "?bill_version=5", stay(person, "A", {"102": 10}, **today))["discharges"]
    check(codes(refused) == ["invoice_missing"] and insists(net, second)["corrected"], "a refused version does not block the way back")


def facts_of_source(net):
    def version(field, hour):
        bundle, time = stay(person, f"SF-{field}", {f"881{len(field)}": 100 * hour}), f"{TODAY - datetime.timedelta(1)}T0{hour}:00:00+08:00"
        holder = bundle if field == "timestamp" else bundles.resources(bundle, "Claim")[0]
        holder[field] = {"lastUpdated": time} if field == "meta" else time
        return bundle

    for field in "timestamp", "created", "meta":
        person = new_person()
        passes(net, version(field, 2))
        is_stopped(net, version(field, 1), "earlier_version" if field == "meta" else "order_unknown")
    check(passes(net, version("meta", 3))["corrected"], "a later update corrects the bill")
    is_stopped(net, updated(version("meta", 4), hours_ago=-8), "order_unknown")  # its clock is ahead
    example = stay("11010519491231002X", "SF-2", {"8802": 100})  # the example of GB 11643: test numbers need no true date
    is_stopped(net, example, "birth_date_differs")
    bundles.resources(example, "Patient")[0]["birthDate"] = "1950-01-01"
    passes(net, example)


def names_of_one_number(net):
    def named(name, number, days):
        bundle = stay(person, f"NM-{number}", {f"861{number}": 100 + number}, first=(days, "08:00"), last=(days - 1, "10:00"))
        bundles.resources(bundle, "Patient")[0]["name"] = [{"text": name}]
        return bundle

    person = new_person()
    passes(net, named("阿依·示例", 1, 90))
    passes(net, named("阿依 • 示例", 2, 20))
    is_stopped(net, named("李样例", 3, 10), "name_differs")
    insists(net, named("李样例", 4, 7))
    passes(net, named("李样例", 5, 4))


def reissued_invoices(net):
    def with_two(number, yuan, change):
        bundle = stay(new_person(), f"RI-{number}", {f"87{number}1": 700, f"87{number}2": yuan})
        old, new = bundles.resources(bundle, "Claim")
        new["item"][0]["productOrService"] = dict(old["item"][0]["productOrService"])
        change(old, new)
        return bundle

    def renamed(_, new):
        new["item"][0]["productOrService"]["text"] = "耗材（自费）"

    def undated(old, new):
        for claim in old, new:
            del claim["item"][0]["servicedDate"]

    def dated_anew(_, new):
        new["item"][0]["servicedDate"] = str(TODAY - datetime.timedelta(16))

    def of_two_periods(old, new):
        undated(old, new)
        old["billablePeriod"]["end"] = new["billablePeriod"]["start"] = str(TODAY - datetime.timedelta(18))

    for number, (yuan, change) in enumerate([(650, lambda *_: None), (700, renamed), (650, undated)]):
        is_stopped(net, with_two(number, yuan, change), "invoices_overlap")
    passes(net, with_two(3, 700, of_two_periods))
    passes(net, with_two(4, 100, lambda *_: None))
    is_stopped(net, with_two(5, 700, dated_anew), "invoices_overlap")
    is_stopped(net, with_two(6, 701, dated_anew), "invoices_overlap")
    passes(net, with_two(7, 300, dated_anew))


def interim_bills(net):
    person = new_person()
    passes(net, stay(person, "B", {"201": 300}, last=(18, "10:00"), interim=True))
    passes(net, stay(person, "B", {"201": 300, "202": 400}, last=(16, "10:00"), interim=True))
    passes(net, stay(person, "B", {"201": 300, "202": 400, "203": 50}))
    is_stopped(net, stay(person, "B", {"201": 300, "202": 400}, last=(17, "10:00"), interim=True), "earlier_version", "interim_after_final", "invoice_missing")
    late = stay(person, "B", {"201": 300, "202": 410}, last=(16, "10:00"), interim=True)
    is_stopped(net, late, "order_unknown", "interim_after_final", "invoice_missing")
    check(totals(net, "B") == [750], "the final bill stands")


def cancellation_comes_first(net):
    person = new_person()
    answer, = ask(net, REPORT, stay(person, "C", {"301": 500}, cancelled=True))["discharges"]
    check(answer["code"] == "encounter_unknown", f"{answer}")
    is_stopped(net, stay(person, "C", {"301": 500}), "earlier_version")
    is_stopped(net, stay(person, "C-other-identifier", {"301": 500}), "invoice_reversed")
    is_stopped(net, stay(person, "C", {"302": 500}), "order_unknown")
    passes(net, replacing(stay(person, "C", {"303": 500}), "301"))


def cancelled_invoices(net):
    def with_cancelled(person, number, old, new):
        bundle = stay(person, number, {old: 1000, new: 600})
        bundles.resources(bundle, "Claim")[0]["status"] = "cancelled"
        return bundle

    person = new_person()
    passes(net, stay(person, "P", {"1401": 1000}))
    passes(net, with_cancelled(person, "P", "1401", "1402"))
    is_stopped(net, stay(person, "P", {"1401": 1000, "1402": 600}), "earlier_version")
    corrects(net, stay(person, "P", {"1402": 650}))
    ask(net, f"/v1/stays/{stays_of(net, 'P')[0]['id']}/reverse", {"bill_version": 3})
    is_stopped(net, stay(person, "P2", {"1402": 650}, last=(14, "10:00")), "invoice_reversed")

    person = new_person()
    passes(net, with_cancelled(person, "Q", "1501", "1502"))
    is_stopped(net, stay(person, "Q", {"1501": 1000, "1502": 600}), "earlier_version")
    check(passes(net, with_cancelled(person, "Q", "1503", "1502"))["repeated"], "the same bill, with a further cancellation")
    is_stopped(net, stay(person, "Q", {"1503": 1000, "1502": 600}), "earlier_version")
    is_stopped(net, with_cancelled(person, "Q", "1504", "1505"), "order_unknown", "invoice_missing")


def copies(net):
    person, later = new_person(), {"first": (10, "08:00"), "last": (5, "10:00")}
    passes(net, stay(person, "D", {"401": 5000}))
    is_stopped(net, stay(person, "D2", {"402": 4990}), "second_stay")
    is_stopped(net, stay(person, "D2", {"00401": 4900}, has_code=False, **later), "second_stay")
    is_stopped(net, stay(person, "D", {"402": 5000}, first=(90, "08:00"), last=(85, "10:00")), "second_stay")
    is_stopped(net, stay(new_person(), "D2", {"401": 5000}, has_code=False), "invoice_of_other_person")
    is_stopped(net, stay(new_person(), "D", {"403": 4000}), "number_of_other_person")
    check(not stays_of(net, "D2") and totals(net, "D") == [5000], "none of them is reported")

    insists(net, stay(person, "D2", {"402": 4990}))
    corrects(net, stay(person, "D2", {"402": 4000}))  # a second stay is confirmed once
    passes(net, stay(person, "D3", {"404": 70}, **later))
    is_stopped(net, stay(person, "D2", {"402": 4000}, last=(8, "10:00")), "order_unknown", "second_stay")


def resource_ids(net):
    def with_id(name, invoice):
        bundle = stay(new_person(), name, {invoice: int(invoice)})
        encounter = bundles.resources(bundle, "Encounter")[0]
        del encounter["identifier"]
        encounter["id"] = name
        return bundle

    passes(net, with_id("e1", "451"))
    check(not passes(net, with_id("e1", "452"))["corrected"], "another patient's file has the same id")
    passes(net, stay(new_person(), "e1", {"453": 453}))
    passes(net, with_id("e1", "454"))
    check(sorted(totals(net, "e1")) == [451, 452, 453, 454], "the id remains the number of each stay")


def wrong_person(net):
    wrong, right = new_person(), new_person()
    passes(net, stay(wrong, "E", {"501": 5000}, has_code=False))
    is_stopped(net, stay(right, "E2", {"501": 5000}), "invoice_of_other_person")
    corrected = stay(right, "E", {"501": 5000}, has_code=False)
    preview = ask(net, "/v1/counter/preview?bill_version=1", corrected)
    check((codes(preview), [one["code"] for one in preview["notes"]]) == ([], ["reverses_other_person"]), f"{preview}")
    check(corrects(net, corrected) and sorted(totals(net, "E")) == [0, 5000], "the correction needs no confirmation")
    check(ask(net, REPORT, stay(wrong, "E", {"501": 5000}, has_code=False))["discharges"][0]["code"] == "bill_has_faults", "the old file does")


def honest_stays(net):
    person = new_person()
    for number, invoice, first, last, details in (
            ("F", "601", (40, "08:00"), (35, "11:00"), {}),
            ("F2", "602", (35, "10:00"), (30, "09:00"), {}),  # the next ward books the transfer first
            ("F3", "603", (30,), (25,), {}),
            ("F4", "604", (25,), (25,), {}),
            ("F5", "605", (20, "08:00"), (20, "09:00"), {}),
            ("F6", "606", (20, "14:00"), (20, "15:00"), {}),
            ("G", "607", (12, "08:00"), (12, "12:00"), {"kind": "special_outpatient"}),
            ("G", "608", (10, "08:00"), (10, "12:00"), {"kind": "special_outpatient"})):
        check(not passes(net, stay(person, number, {invoice: 800}, first, last, **details))["corrected"], f"{number} is a stay of its own")
    other_book = stay(new_person(), "F7", {"601": 800})
    bundles.resources(other_book, "Claim")[0]["identifier"][0]["value"] = "33069999"
    passes(net, other_book)
    passes(net, stay(new_person(), "F8", {"602": 700}, first=(300, "08:00"), last=(299, "08:00"), has_code=False))


def one_file(net):
    person = new_person()
    file = file_of(stay(person, "H", {"701": 500}), stay(person, "H 2", {"702": 600}), stay(new_person(), "H3", {"701": 500}, has_code=False))
    wanted = [[], ["second_stay"], ["invoice_of_other_person"]]
    check([codes(one) for one in ask(net, REPORT + "/check", file)["bills"]] == wanted, "the check compares the bills of a file")
    reports = ask(net, REPORT, file)["discharges"]
    check([codes(one) for one in reports] == wanted, "and so does the report")
    path = net.root / "three.json"
    path.write_text(json.dumps(file), encoding="utf-8")
    found = [one["code"] for one in net.cli(CLERK, "discharge", path, "--accept", reports[1]["fingerprint"], fine=(3,))["discharges"]]
    check(found == ["", "", "bill_has_faults"], f"a fingerprint is for one stay: {found}")


def two_windows(net):
    for turn, routes in enumerate(((SETTLE, SETTLE), (SETTLE, REPORT), (REPORT, REPORT), (SETTLE, SETTLE))):
        person, is_one_person = new_person(), turn < 3
        calls = [net.begin_post(CLERK, route, stay(person if is_one_person else new_person(), f"I{turn}-{i}",
                                                   {f"8{turn}{i * is_one_person}": 500}, has_code=False)) for i, route in enumerate(routes)]
        answers = [net.answer_of(one)[1] for one in calls]
        found = sorted(one.get("discharges", [one])[0].get("code", "") for one in answers)
        check(found == ["", "bill_has_faults"], f"one of two is reported: {answers}")


def two_resident_numbers(net):
    bundle = stay(new_person(), "J", {"901": 500})
    identifiers = bundles.resources(bundle, "Patient")[0]["identifier"]
    first = next(one for one in identifiers if one["system"] == bundles.CHINESE_ID)
    identifiers.append(first | {"use": "official", "value": new_person()})
    status, refusal = net.post(CLERK, REPORT, bundle)
    check((status, refusal["code"]) == (400, "fhir_no_person") and "two different numbers" in refusal["message"], f"{refusal}")
    identifiers[-1]["value"] = first["value"][:6] + first["value"][8:17]
    passes(net, bundle)  # the same number in its form of 15 digits


def large_file(net):
    call = net.begin_post(CLERK, REPORT, file_of(*(stay(new_person(), f"K{i}", {f"10{i:03}": 500}) for i in range(800))))
    network.wait_for("the first stay of the file", 60, lambda: stays_of(net, "K0"), every=0.05)
    alone = passes(net, stay(new_person(), "L", {"1101": 500}))
    reports = net.answer_of(call)[1]["discharges"]
    check(not any(one["code"] for one in reports) and alone["height"] < reports[-1]["height"], "another person's bill does not wait for the file")


def states(net):
    return [(one["number"], one["state"]) for message in net.cli(CLERK, "inbox", "list", "--limit", 1000)["messages"] for one in message["stays"]]


def send_without_quorum(net, sender, files):
    close(net)  # of the stories before
    away = "hospital-b", "insurer-b"
    evaluators.stop(net, "hospital-a", *away)
    net.start("hospital-a")  # a node that has just seen blocks would wait for the next one
    network.wait_for("no quorum", 60, lambda: any("no quorum" in text for text in net.status("hospital-a")["warnings"]))
    for one in files:
        status, answer = net.post(sender, REPORT, one)
        check("keeps the file" in answer["message"] if status == 503 else answer["discharges"][0]["outcome"] == "rejected", f"{status} {answer}")
    check("waiting" in [state for _, state in states(net)], "the inbox shows what waits")
    net.start(*away)
    network.wait_for("the messages are reported", 90, lambda: all(state != "waiting" for _, state in states(net)))


def kept_files(net):
    corrected, doubled, added = new_person(), new_person(), new_person()
    first, second = stay(corrected, "M", {"1201": 9000}), replacing(stay(corrected, "M", {"1202": 900}), "1201")
    files = second, first, *(stay(doubled, number, {f"130{yuan}": yuan}) for number, yuan in (("N", 500), ("N2", 490)))
    send_without_quorum(net, CLERK, (*files, stay(added, "PK", {"1411": 30000}), stay(added, "PK", {"1412": 500})))
    check(totals(net, "M") == [900] and net.cli(CLERK, "counter", "show", "M")["bill_version"] == 1, "only the correction is reported")
    check([state for number, state in states(net) if number == "M"] == ["outdated", "reported"], states(net))
    check(len(stays_of(net, "N") + stays_of(net, "N2")) == 1, "a kept copy is stopped too")
    check(not stays_of(net, "PK") and sorted(listed(net)) == ["order_unknown", "second_stay"], f"their senders do not know it: {listed(net)}")
    task, = net.cli(CLERK, "task", "list", "--kind", "order_unknown")["tasks"]
    shown = net.cli(CLERK, "task", "show", task["id"])
    choice, = (one["choice"] for one in shown["facts"] if (one["name"], one["fen"]) == ("total", 50000))
    net.cli(CLERK, "task", "answer", task["id"], "--accept", shown["fingerprint"], "--choice", choice)
    network.wait_for("the chosen bill is reported", 30, lambda: totals(net, "PK") == [500])
    check(not net.cli(CLERK, "stay", "rejected", "--close", "N2")["stays"], "a clerk ends an entry")


def send_draft(net, bundle, query=""):
    return ask(net, "/v1/drafts" + query, bundle)["id"]


def waiting(net, text):
    return [one["total_fen"] // 100 for one in ask(net, "/v1/drafts/query", {"text": text})["drafts"]]


def is_outdated(net, draft, bundle):
    """Neither a clerk nor the sender's retry brings it back."""
    for target, body in ((f"{SETTLE}?draft_id={draft}", {}), (f"{REPORT}?draft_id={draft}", {}), ("/v1/drafts", bundle)):
        status, answer = net.post(CLERK, target, body)
        check((status, answer.get("code")) == (409, "draft_outdated"), f"{target}: {status} {answer}")


def drafts(net):
    person = new_person()
    first, second, third, fourth = (stay(person, "DR-1", {"7701": yuan}) for yuan in (9000, 900, 800, 700))
    bundles.resources(first, "Patient")[0]["name"] = [{"text": "欧阳待结"}]
    file = net.root / "draft.json"
    file.write_text(json.dumps(first), encoding="utf-8")
    net.cli(CLERK, "counter", "send", file)
    before = net.status("hospital-a")["certified_height"]
    row, = net.cli(CLERK, "counter", "drafts", "欧阳")["drafts"]
    check(net.status("hospital-a")["certified_height"] > before, "a block records the look at the list")
    check(row["patient_name"] == "欧阳待结" and row["person"].lstrip("*") == person[-4:] and not stays_of(net, "DR-1"), row)
    check([waiting(net, text) for text in (person, person[-4:], "dr-1", person[:-1])] == [[9000]] * 3 + [[]], "the search")
    logged = [one["about"] for one in net.cli(CLERK, "audit", "staff")["entries"] if one["action"] == "counter drafts" and one["about"]]
    check(logged == [person] * 2, f"the staff log names the patient once for all lists, and for the search by ID number: {logged}")
    seen = net.cli(CLERK, "counter", "preview", "--draft", "DR-1")
    check(seen["total"] == 900000 and seen["draft_id"] == row["id"], seen)
    newer = send_draft(net, second)
    check([one["conflicts"] for one in net.cli(CLERK, "counter", "drafts", "DR-1")["drafts"]] == [True] * 2, "both wait")
    check(listed(net, "DR-1") == ["order_unknown"], "a clerk must choose")
    net.cli(CLERK, "counter", "discard", row["id"])
    is_outdated(net, row["id"], first)
    check(send_draft(net, second) == newer and waiting(net, "DR-1") == [900], "one draft of a stay waits")
    splits = [net.cli(CLERK, "counter", "settle", "--draft", newer) for _ in range(2)]
    check([(one["total"], one["repeated"]) for one in splits] == [(90000, False), (90000, True)] and not waiting(net, "DR-1"), splits)

    overtaken = send_draft(net, third)
    readmission = stay(person, "DR-1", {"7702": 50}, first=(9, "08:00"), last=(8, "10:00"))
    later = send_draft(net, readmission)
    check(waiting(net, "DR-1") == [50, 800], "a later stay with the number replaces nothing")
    insists(net, fourth)
    is_outdated(net, overtaken, third)
    check(totals(net, "DR-1") == [700] and waiting(net, "DR-1") == [50], "the later stay still waits")
    net.cli(CLERK, "counter", "discard", "DR-1")
    is_outdated(net, later, readmission)
    send_draft(net, readmission, "?bill_version=0")
    check(waiting(net, "DR-1") == [50], "the sender insists")


def corrected_draft(net):
    person = new_person()
    old, new = stay(person, "DR-5", {"7706": 900}), stay(person, "DR-5", {"7707": 600})
    replacing(new, "7706")
    replaced, corrected = send_draft(net, old), send_draft(net, new)
    is_outdated(net, replaced, old | {"timestamp": f"{TODAY}T00:00:00+08:00"})
    is_stopped(net, old, "earlier_version")
    split = ask(net, f"{SETTLE}?draft_id={corrected}", {})
    check(split["total"] == 60000 and "draft_waits" not in split and not waiting(net, "DR-5"), split)
    stale = send_draft(net, stay(person, "DR-5", {"7717": 500}))
    split = net.cli(CLERK, "counter", "show", "DR-5")
    check(split["draft_waits"] and not split["complete"], f"a draft waits: {split}")
    stopped = net.cli(CLERK, "counter", "reverse", "DR-5", fine=(3,))
    check(totals(net, "DR-5") == [600] and "fingerprint" in stopped, f"the draft may be newer than the reversal: {stopped}")
    status, refusal = net.post(CLERK, f"{SETTLE}?draft_id={stale}", {})
    check(status == 409 and codes(refusal) == ["order_unknown"], f"and the reversal newer than the draft: {refusal}")
    close(net, "DR-5")


def drafts_that_nobody_settles(net):
    wrong, right = new_person(), new_person()
    mistaken, _ = (send_draft(net, stay(person, "DR-2", {"7703": 300})) for person in (wrong, right))
    check((waiting(net, wrong), waiting(net, right)) == ([300], [300]), "no draft replaces another person's")
    net.cli(CLERK, "counter", "discard", mistaken)
    for number, invoice, target in (("DR-2", "7703", "/v1/drafts"), ("DR-3", "7704", REPORT)):
        send_draft(net, stay(right, number, {invoice: 300}))
        ask(net, target, stay(right, number, {invoice: 300}, cancelled=True))
        check(not waiting(net, number), f"a cancellation by {target} ends the draft")
    for number, yuan, hours in (("DR-6", 500, (1, 1)), ("DR-7", 300, (1, 2))):
        person = new_person()
        draft = stay(person, number, {"77" + number[-1]: 300})
        cancellation = stay(person, number, {"77" + number[-1]: yuan}, cancelled=True)
        for bundle, hours_ago in zip((draft, cancellation), hours):
            send_draft(net, updated(bundle, hours_ago) if number == "DR-7" else bundle)
        check(300 in waiting(net, number), f"{number}: the cancellation of an earlier issue leaves the draft")
    estimate = send_draft(net, stay(wrong, "DR-4", {"7705": 200}, first=(1, "08:00"), last=(-3, "10:00")))
    check(ask(net, f"/v1/counter/preview?draft_id={estimate}", {})["total"] == 20000, "an estimate has a preview")
    status, answer = net.post(CLERK, f"{SETTLE}?draft_id={estimate}", {})
    check(status == 400 and "only for a preview" in answer["message"], answer)


def reversal_in_backlog(net):
    """A returning insurer does not count a bill that is already reversed."""
    net.start()
    person = new_person()
    net.enrol([person], product=net.publish(bundles.product("tyynb-demo-2026")))
    first, second = (stay(person, f"BL{n}", {f"66550{n}": 20000 - n}, (0, f"00:0{2 * n}"), (0, f"00:0{2 * n + 1}")) for n in (0, 1))
    reversed_stay = ask(net, SETTLE + "?wait_ms=30000", first)["stay"]
    evaluators.stop(net, "insurer-a")
    insists(net, second)
    ask(net, f"/v1/stays/{reversed_stay}/reverse?wait_ms=0", {})
    net.start("insurer-a")
    network.wait_for("the decision", 60, lambda: net.cli(CLERK, "counter", "show", "BL1")["complete"], 0.3)
    payer, = net.cli(CLERK, "counter", "show", "BL1")["payers"]
    check(payer["by_bank_fen"] == 279_980, f"it bears the deductible: {payer}")


def enrol_program(net, program):
    admin = "hospital-a-security"
    net.cli(admin, "member", "new", net.profile(program).with_suffix(""), "--role", "data_officer", "--program", "HIS 1",
            "--responsible", json.loads(net.profile(admin).read_text())["member"])
    net.cli(admin, "member", "enrol", net.profile(program).with_suffix(".request.json"))


STORIES = [old_file, facts_of_source, names_of_one_number, reissued_invoices, interim_bills, cancellation_comes_first, cancelled_invoices, copies,
           wrong_person, resource_ids, honest_stays, one_file, two_windows, two_resident_numbers, large_file, drafts, corrected_draft,
           drafts_that_nobody_settles, kept_files]


def test(make_network, options):
    net = make_network()
    net.start()
    for story in STORIES[options.first:]:
        story(net)
        print(f"{story.__name__}: ok", flush=True)
    net.stop()
    net = make_network()
    reversal_in_backlog(net)


if __name__ == "__main__":
    network.main(test, first=0)
