"""A hospital's counter through the command line: cover, preview, settle, leave, correction, printout; faults of a bill, the bureau's
confirmation, repeated requests, and an insurer that is away."""

import datetime
import json
import pathlib
import re
import secrets
import sys
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import insured_stays
from support import network
from support.network import ACCEPT, bundles, check
from support.settlement_network import person_number

CLERK = "hospital-a-registrar"
WANG, LI, ZHAO, SUN, STRANGER = ("999999198504040044", "999999198001010011", "99999919910404004X", "999999199203030031",
                                 "999999197003030038")
FUNDS = {"basic-pool": 38000, "serious-illness": 4500, "aid": 1500}
UPDATES = {}
SETTLEMENT_URL = "https://baolian.example/fhir/StructureDefinition/settlement-number"


def product(name, rank, base="whole_bill", limit="1000000.00", tiers=(("0.00", "1"),), **more):
    out = bundles.product("full-indemnity") | {"name": {"zh": f"产品 {rank}", "en": name}, "payer_rank": rank, "total_limit": limit} | more
    out["groups"][0].update(amount=tiers[0][0], tiers=[{"above": above, "ratio": ratio} for above, ratio in tiers])
    out["liabilities"][0].update(base=base, limit=limit, not_covered=[])
    out["provenance"] = [one for one in out["provenance"] if "/" not in one["path"]]
    out["provenance"] += [{"path": path, "kind": "assumed", "source": "a test"} for path in more if path != "authorization"]
    return out


CITY = product("City", 10, "outside_catalogue", tiers=(("6000.00", "0.2"), ("20000.00", "0.8")))
FULL = product("Full", 30, limit="10000.00")


def dated(bundle):
    """As the billing system dates a bill: each new one is later."""
    update = UPDATES.setdefault(json.dumps(bundle), len(UPDATES))
    for claim in bundles.resources(bundle, "Claim"):
        claim["meta"] = {"lastUpdated": f"{bundles.today() - datetime.timedelta(1)}T12:{update // 60:02}:{update % 60:02}+08:00"}
    return bundle


def bill(net, number, person, items, funds=None, settlement=None):
    bundle = insured_stays.settled_bundle(net, number, person, [(*item, "X1") for item in items], funds or {"basic-pool": 0})
    if settlement:
        bundles.resources(bundle, "Claim")[0]["extension"].append({"url": SETTLEMENT_URL, "valueString": settlement})
    file = net.root / f"bill-{number}.json"
    file.write_text(json.dumps(dated(bundle), ensure_ascii=False), encoding="utf-8")
    return file


def draft_of(file):
    """The bill of the evening before the discharge."""
    bundle = json.loads(file.read_text(encoding="utf-8"))
    bundles.resources(bundle, "Encounter")[0]["period"]["end"] = f"{bundles.today() + datetime.timedelta(days=1)}T10:00:00+08:00"
    draft = file.with_name("draft.json")
    draft.write_text(json.dumps(bundle), encoding="utf-8")
    return draft


def counter(net, *arguments, fine=(0,)):
    return net.cli(CLERK, "counter", *arguments, fine=fine)


def settle(net, file, *options, fine=(0,)):
    return counter(net, "settle", file, "--wait-ms", 30000, *options, fine=fine)


def screen(net, *arguments):
    """With single spaces between the columns."""
    text = net.run(net.programs.cli, "--profile", net.profile(CLERK), "counter", *arguments).stdout
    return "\n".join(" ".join(line.split()) for line in text.splitlines())


def shows(text, *parts):
    check(all(part in text for part in parts), f"one of {parts} is missing:\n{text}")


def payers(split):
    return [(one["state"], one["pays_fen"]) for one in split["payers"]]


def agreed(*yuan):
    return [("agreed", 100 * amount) for amount in yuan]


def states(net, person, *options):
    return [one["state"] for one in counter(net, "cover", "--person", person, *options)["policies"]]


def wait_for_cover(net, person, *wanted):
    """Products reach the hospital a moment after their registration."""
    def is_there():
        policies = counter(net, "cover", "--person", person)["policies"]
        return tuple(one["state"] for one in policies) == wanted and all(one["product_name"] for one in policies)

    network.wait_for(f"the cover is {wanted}", 60, is_there, every=0.5)


def enrol_without_consent(net, insurer, of_product, person):
    net.cli(f"{insurer}-registrar", "policy", "enrol", "--product", of_product, *bundles.cover(), "--person", person, fine=None)


def consent(net, person, insurer, *options):
    net.cli(CLERK, "consent", "give", "--person", person, "--grantee", net.institution(insurer), "--form", "F-1", *options)


def is_reported(net, number):
    return bool(net.cli(CLERK, "stay", "list", "--number", f"ZY-DEMO-{number:05}")["stays"])


def looks(net, person):
    """The accesses of the hospital's data officers in the person's list."""
    rows = net.cli(CLERK, "audit", "person", "--number", person)["accesses"]
    return sum(row["purpose"] == "HOPERAT" and row["read_by"] == "person" for row in rows)


def stays_named(net, name):
    return [one["id"] for one in net.cli(CLERK, "stay", "list", "--name", name)["stays"]]


def letter_code(letter):
    return re.findall(r"Verification code: (\S+)", letter)[0]


def corrected_name(net, file, printed):
    def has_name(name):
        claim = printed["payers"][0]["claim"]
        network.wait_for(f"the insurer has {name}", 20, lambda: net.cli("insurer-a-adjuster", "claim", "options", claim)["patient_name"] == name)
        check(stays_named(net, name.replace("·", "•")) == [printed["stay"]], f"{name} finds the stay")

    old, new = printed["patient_name"], "阿依·𠮷示例"
    renamed = file.with_name("renamed.json")
    renamed.write_text(file.read_text(encoding="utf-8").replace(old, new), encoding="gb18030")
    draft = counter(net, "send", "--encoding", "GB18030", renamed)
    split = settle(net, draft["id"], "--draft")
    check((draft["state"], split["patient_name"], split["bill_version"]) == ("waiting", new, 2), f"{draft} {split}")
    check(settle(net, file)["patient_name"] == new and not stays_named(net, old), "the old file does not undo it")
    has_name(new)
    check(not counter(net, "drafts")["drafts"], "the draft is done")
    check(not net.cli(CLERK, "stay", "list", "--code", printed["sheet_code"], fine=(1,))["code_holds"], "the sheet has the old name")
    settle(net, file, "--bill-version", 2)
    has_name(old)


def names_and_codes(net, printed, outdated_code, replaced_letter):
    name, claim = bundles.made_up_name(WANG), printed["payers"][0]["claim"]
    check(stays_named(net, " ".join(name)) == [printed["stay"]] and not stays_named(net, name[:2]), "the whole name finds the stay")
    check(net.cli("insurer-a-adjuster", "claim", "options", claim)["patient_name"] == printed["patient_name"] == name, "both see the name")
    check(net.cli(CLERK, "stay", "list", "--code", printed["sheet_code"].upper())["code_holds"], "the sheet verifies")
    old = net.cli(CLERK, "stay", "list", "--code", outdated_code, fine=(1,))
    check(not old["code_holds"] and len(old["stays"]) == 1, f"a sheet from before the refund does not: {old}")
    letter = [one["letter"] for one in printed["letters"] if one["claim"] == claim][-1]
    shows(letter, f"To: {name} (", f"Claim number: {claim[:12]}\n", "Outcome: we pay, but less", "Telephone: 400-000-0001")
    status, answer = net.post("insurer-a-adjuster", "/v1/claims/search", {"text": letter_code(replaced_letter)})
    check(status == 409 and "NOT VERIFIED" in answer["message"], f"a replaced letter: {answer}")
    check(net.cli("hospital-a-doctor", "stay", "list", "--name", name)["stays"][0].get("total") is None, "a doctor sees no amounts")
    code = letter_code(letter)
    for text, wanted in ((code, [claim]), (code[:-1] + ("1" if code[-1] == "0" else "0"), [])):
        found = net.post("insurer-a-adjuster", "/v1/claims/search", {"text": text})[1]["claims"]
        check([one["claim"] for one in found] == wanted, f"{text}: {found}")


def stay_with_three_insurers(net, city, copay, full):
    for one in (full, city):
        net.enrol([WANG], product=one)
    enrol_without_consent(net, "insurer-b", copay, WANG)
    wait_for_cover(net, WANG, "ready", "consent_missing", "ready")
    shows(screen(net, "cover", "--person", WANG), "City ready", "Co-payments consent missing: let the person sign",
          "consent give --person-file - --form NUMBER --grantee")
    file = bill(net, 1, WANG, [("surgery", 56000, "A"), ("implant", 37000, "C"), ("drug", 3000, "C")], FUNDS)
    preview = counter(net, "preview", file)
    check(payers(preview) == [*agreed(18800), ("consent_missing", None), *agreed(10000)] and not preview["complete"], f"{preview}")
    consent(net, WANG, "insurer-b")
    check(states(net, WANG) == ["ready"] * 3, "the signed form counts")
    shows(screen(net, "preview", draft_of(file)), "bill 96,000.00 public funds 44,000.00 patient's share before insurance 52,000.00", "City 18,800.00 agreed",
          "Co-payments 7,000.00 agreed", "Full 10,000.00 agreed", "the patient pays 16,200.00", f"name: {bundles.made_up_name(WANG)}")
    shows(json.dumps(settle(net, draft_of(file), fine=(1, 2))), "lies in the future")
    check(not is_reported(net, 1), "a preview reports nothing")

    split = settle(net, file)
    check(payers(split) == agreed(18800, 7000, 10000) and split["complete"] and split["patient_pays_fen"] == 1620000, f"{split}")
    check(not any(one["previewed_fen"] or one["by_bank_fen"] for one in split["payers"]), f"as previewed, to the hospital: {split}")
    check(looks(net, WANG) == 1, "the split of settle is an access")
    shows(screen(net, "show"), "ZY-DEMO-00001", "at the counter")
    left = counter(net, "leave", "ZY-DEMO-00001", "--paid", "16,200.00")
    check((left["at_counter"], left["paid_fen"], left["due_now_fen"]) == (False, 1620000, 0), f"{left}")
    replaced_letter = net.cli("insurer-a-adjuster", "letter", "deliver", split["payers"][0]["claim"], "--language", "en")["letter"]

    file = bill(net, 1, WANG, [("surgery", 56000, "A"), ("implant", 37000, "C")], FUNDS)
    preview = counter(net, "preview", file)
    check(payers(preview) == agreed(16400, 7000, 10000), f"the stay's own payouts do not count against it: {preview}")
    split = settle(net, file)
    check(payers(split) == agreed(16400, 7000, 10000) and split["corrected"], f"{split}")
    check(looks(net, WANG) == 2, "show and leave go on with that access, and a correction has its own")
    shows(screen(net, "show", split["stay"][:8]), "16,400.00 agreed; 2,400.00 less than before",
          "the patient gets back 600.00, of which 600.00 is certain", "the hospital now pays back 600.00")
    shows(screen(net, "show"), "the hospital owes the patient 600.00")
    outdated_code = counter(net, "show", split["stay"])["sheet_code"]
    refund_in_two_windows(net, split["stay"])
    check(counter(net, "show")["stays"] == [], "nothing is open")

    printed = counter(net, "print", "ZY-DEMO-00001", "--language", "en")
    check({one["claim"] for one in printed["letters"]} == {one["claim"] for one in split["payers"]}, f"a letter of each: {printed}")
    shows("".join(one["letter"] for one in printed["letters"]), "16,400.00", "7,000.00", "10,000.00")
    waiting = [one for one in net.cli(CLERK, "letter", "list", "--person", WANG)["letters"] if one["letter"] == "waits"]
    check(not waiting, f"the printout counts as handing over: {waiting}")
    shows(screen(net, "print", "ZY-DEMO-00001"), "患者自付 15,600.00", "16,400.00 元")
    named = net.cli("bureau-auditor", "audit", "person", "--number", WANG, "--prove", net.root / "named.json", "--show-number")
    check(named["number_in_evidence"], f"{named}")
    names_and_codes(net, printed, outdated_code, replaced_letter)
    corrected_name(net, file, printed)


def refund_in_two_windows(net, stay):
    seen = {"receipt_tag": counter(net, "show", stay)["receipt_tag"]}
    first, second = ((CLERK, f"/v1/stays/{stay}/leave", seen | {"request_id": secrets.token_hex(16)}) for _ in range(2))
    _, left = net.post(*first)
    check(left["paid_fen"] == 1560000 and "unchanged" not in left, f"the refund is recorded: {left}")
    status, refused = net.post(*second)
    check((status, refused.get("code")) == (409, "request_conflict"), f"the second window is refused: {refused}")
    check(net.post(*first) == (200, left | {"repeated": True}), "a retry gets its answer")
    colleague = "hospital-a-cashier"
    files = net.profile(colleague).with_suffix("")
    net.cli("hospital-a-security", "member", "new", files, "--role", "data_officer")
    net.cli("hospital-a-security", "member", "enrol", f"{files}.request.json")
    paid = ("--paid", "15600.00")
    for command in (("counter", "leave", stay), ("counter", "leave", stay, *paid)):
        shows(json.dumps(net.cli(colleague, *command, fine=(1, 2, 3))), "request_conflict", "15,600.00", "Do not hand out")
    shows(screen(net, "leave", stay), "nothing new was recorded")
    shows(screen(net, "show", stay), "after 600.00 paid back")


def faults(net, city):
    file = bill(net, 2, STRANGER, [("bed", 100, None)], {"basic-pool": 60})
    bundle = json.loads(file.read_text(encoding="utf-8"))
    bundles.resources(bundle, "Claim")[0]["item"][0]["net"]["value"] = 90
    file.write_text(json.dumps(bundle), encoding="utf-8")
    found = counter(net, "preview", file)["faults"]
    check([(one["code"], one["invoice"]) for one in found] == [("items_total_mismatch", 0)], f"sums count without a policy: {found}")

    net.enrol([LI], product=city)
    file = bill(net, 3, LI, [("bed", 100, "A"), ("splint", 9000, None)])
    preview = counter(net, "preview", file)
    check([(one["code"], one["item"]) for one in preview["faults"]] == [("class_unknown", 1)] and
          payers(preview) == [("needs_paper", None)], f"{preview}")
    shows(json.dumps(settle(net, file, fine=(3,))), "bill_has_faults", "splint", "fingerprint")
    shows(json.dumps(counter(net, "cover", "--person", "999999196709120230", fine=(1, 2))), "the person's number", "correct the number")
    check(not is_reported(net, 3), "a bill with a fault is not reported")
    payer = settle(net, file, ACCEPT)["payers"][0]
    check((payer["state"], payer["reason"]) == ("needs_paper", "an item has no catalogue class") and "丙类" in payer["reason_zh"], f"{payer}")
    check(settle(net, file)["repeated"], "a reported bill is not refused when it comes again")
    check(payers(settle(net, bill(net, 3, LI, [("bed", 100, "A"), ("splint", 9000, "C")]))) == agreed(600), "the next version settles it")
    counter(net, "leave", "ZY-DEMO-00003", "--paid", "85,00", fine=(1, 2))
    counter(net, "leave", "ZY-DEMO-00003")

    split = counter(net, "reverse", "ZY-DEMO-00003", "--bill-version", 2, "--wait-ms", 30000)
    check(split["reversed"] and payers(split) == agreed(0) and split["due_now_fen"] == -850000, f"{split}")
    check(counter(net, "reverse", "ZY-DEMO-00003", "--bill-version", 2)["bill_version"] == split["bill_version"], "a stay is reversed once")


def reissued(file):
    """The same bill with a new invoice."""
    bundle = json.loads(file.read_text(encoding="utf-8"))
    bundles.resources(bundle, "Claim")[0]["identifier"][1]["value"] += "-2"
    file.write_text(json.dumps(bundle), encoding="utf-8")
    return file


def late_repeats(net):
    """A request that comes again leaves a newer bill alone."""
    def of(yuan, person=LI):
        return bill(net, 9, person, [("implant", yuan, "C")])

    stay = settle(net, of(5000))["stay"]
    leave, reverse = ((CLERK, f"/v1/stays/{stay}/{act}", {"request_id": secrets.token_hex(16)}) for act in ("leave", "reverse"))
    reverse[2]["bill_version"] = 2
    _, left = net.post(*leave)
    lower = settle(net, of(4000))
    check(lower["due_now_fen"] < 0, f"a refund is open: {lower}")
    check(net.post(*leave) == (200, left | {"repeated": True}), "the first outcome")
    status, other = net.post(CLERK, leave[1], leave[2] | {"paid_fen": 1})
    check((status, other["code"]) == (409, "request_conflict"), f"another amount: {other}")
    check(counter(net, "show", stay)["paid_fen"] == left["paid_fen"], "no refund was handed out")
    _, refused = net.post(CLERK, "/v1/counter/settle?refund=100", json.loads(of(4000).read_text(encoding="utf-8")))
    check(refused["code"] == "request_conflict" and "request id" not in refused["what_to_do"], f"a file has no id: {refused}")

    _, first = net.post(*reverse)
    check(first["reversed"] and not first["repeated"], f"{first}")
    newer = settle(net, reissued(of(3000)), "--bill-version", 3)
    paid = counter(net, "leave", stay)["paid_fen"]
    check(net.post(*reverse) == (200, first | {"repeated": True}), "the first outcome")
    shown = counter(net, "show", stay)
    check(not shown["reversed"] and shown["bill_version"] == newer["bill_version"], f"the new bill stands: {shown}")

    settle(net, reissued(of(3000, STRANGER)))
    network.wait_for("the insurer has undone its payout", 30, lambda: counter(net, "show", stay)["payers"][0]["state"] == "agreed", every=0.5)
    shown = counter(net, "show", stay)
    check(not shown["complete"], f"the split waits for the owners of the money: {shown}")
    check(shown["two_persons"] and shown["patient_gets_back_fen"] is None, f"either person may have got the earlier refund: {shown}")
    shown = counter(net, "leave", stay, "--paid", f"{paid / 100:.2f}", "--wrong-person-paid", "0")
    check(paid > 0 and shown["patient_gets_back_fen"] == shown["certain_fen"] == -shown["due_now_fen"] == paid, f"the wrong person: {shown}")


def repeat_after_kill(net):
    """The reversal waits for the insurer that is away, so the node dies between the change and its answer."""
    stay = counter(net, "show", "ZY-DEMO-00001")["stay"]
    target, body = f"/v1/stays/{stay}/reverse", {"request_id": secrets.token_hex(16), "bill_version": 2}
    call = net.begin_post(CLERK, target + "?wait_ms=30000", body)
    network.wait_for("the reversal", 20, lambda: counter(net, "show", stay)["reversed"])
    net.kill("hospital-a")
    call.communicate(timeout=90)
    net.start("hospital-a", "insurer-b")
    newer = settle(net, reissued(bill(net, 1, WANG, [("surgery", 56000, "A")], FUNDS)), "--bill-version", 3, ACCEPT)
    status, again = net.post(CLERK, target, body)
    check(status == 409 and "may have been carried out" in again["message"], f"{status} {again}")
    shown = counter(net, "show", stay)
    check(not shown["reversed"] and shown["bill_version"] == newer["bill_version"], f"the new bill stands: {shown}")


def looks_after_restart(net):
    """The node knows no earlier access of the clerk now, as after 15 minutes."""
    before = looks(net, ZHAO), looks(net, SUN)
    check(settle(net, net.root / "bill-4.json")["repeated"] and looks(net, ZHAO) == before[0] + 1, "a repeated bill shows its split")
    for _ in range(2):
        shows(screen(net, "show"), "ZY-DEMO-00004", "ZY-DEMO-00006", "ZY-DEMO-00007")
        check((looks(net, ZHAO), looks(net, SUN)) == (before[0] + 1, before[1] + 2), "one access for each stay with an open point")


def benefit_above_bill(net):
    """What the hospital has not handed out yet goes back to the insurer."""
    person, stay = person_number(1), "ZY-DEMO-00010"
    terms = product("Benefit", 30, limit="20000.00", cover_basis="admission")
    terms["liabilities"].append({"id": 2, "name": {"zh": "住院津贴", "en": "daily benefit"}, "decider": "engine", "limit": "20000.00",
                                 "benefit": {"per": "day", "amount": "10150.00"}, "reports": ["inpatient_discharge"], "covered": [], "not_covered": []})
    terms["provenance"] = list({one["path"]: one for one in terms["provenance"]}.values())
    benefit = net.publish(terms)
    net.enrol([person], product=benefit)
    wait_for_cover(net, person, "ready")
    file = bill(net, 10, person, [("bed", 400, "A")], {"basic-pool": 300})
    shows(screen(net, "preview", file), "10,250.00 agreed", "the hospital pays the patient 10,150.00")
    shows(screen(net, "settle", file, "--wait-ms", 30000), "the hospital now pays the patient 10,150.00", "when the hospital has paid the patient")
    stop = counter(net, "leave", stay, "--paid=-10150.01", fine=(3,))
    check((stop["node_code"], stop["details"]) == ("confirmation_needed", {"payout_fen": 1015001}), f"more than is due is not paid out: {stop}")
    left = counter(net, "leave", stay, "--paid=-150.00")
    check((left["paid_fen"], left["due_now_fen"]) == (-15000, -1000000), f"a part is handed out: {left}")
    shows(screen(net, "print", stay, "--language", "en"), "the counter pays you the rest")
    counter(net, "leave", stay, "--paid", "0.00", "--receipt-tag", counter(net, "show", stay)["receipt_tag"])
    split = counter(net, "reverse", stay, "--wait-ms", 30000)
    check(payers(split) == agreed(0) and split["due_now_fen"] == 0 and not split["patient_pays_more_fen"], f"nothing is kept: {split}")

    tomorrow = bundles.today() + datetime.timedelta(days=1)
    net.cli("insurer-a-registrar", "policy", "enrol", "--product", benefit, "--from", tomorrow, "--to", bundles.cover()[3],
            "--person", person_number(2), fine=None)
    consent(net, person_number(2), "insurer-a")
    shows(screen(net, "preview", draft_of(bill(net, 11, person_number(2), [("bed", 400, "A")]))), f"0.00 agreed: this policy begins on {tomorrow}")


def settle_after_consent(net, full):
    person = person_number(46)
    enrol_without_consent(net, "insurer-a", full, person)
    file = numbered(net, person, "S45", "4501", 700)
    check(settle(net, file)["consent_missing"], "no insurer gets the bill")
    consent(net, person, "insurer-a")
    split = settle(net, file)
    check(split["complete"] and len(split["payers"]) == 1, f"the answer waits for the new claim: {split}")


def earlier_payer_falls_last(net, city, full):
    """It can take its payout back only after the later one has paid more."""
    person = person_number(3)
    for one in (city, full):
        net.enrol([person], product=one)
    wait_for_cover(net, person, "ready", "ready")
    check(payers(settle(net, bill(net, 12, person, [("implant", 8000, "C")]))) == agreed(400, 7600), "the first bill")
    counter(net, "leave", "ZY-DEMO-00012")
    corrected = bill(net, 12, person, [("implant", 8000, "A")])
    split = settle(net, corrected)
    check(payers(split) == agreed(0, 8000) and split["complete"], f"settle waits for the last decision: {split}")


def numbered(net, person, stay, invoice, yuan, has_code=True, change=None):
    """A bill with these numbers. `change` gets its bundle."""
    bundle = bundles.stay(0, person, [("surgery", yuan, "A")])
    bundles.resources(bundle, "Encounter")[0]["identifier"][0]["value"] = stay
    identifiers = bundles.resources(bundle, "Claim")[0]["identifier"]
    identifiers[1]["value"] = invoice
    if not has_code:
        del identifiers[0]
    if change:
        change(bundle)
    file = net.root / f"numbered-{secrets.token_hex(4)}.json"
    file.write_text(json.dumps(dated(bundle)), encoding="utf-8")
    return file


def fault_codes(net, file):
    return [one["code"] for one in counter(net, "preview", file)["faults"]]


def one_number_for_two(net, full):
    persons = person_number(41), person_number(42)
    net.enrol(list(persons), product=full)
    file = numbered(net, persons[0], "S8", "0081", 800)
    first = settle(net, file)["stay"]
    second = settle(net, numbered(net, persons[1], "S8", "0091", 900), ACCEPT)["stay"]
    shows(screen(net, "settle", file), f"baolian counter leave {first[:12]}", f"{persons[0][-4:]}, {bundles.today()} to")
    for command in (("counter", "leave"), ("counter", "print"), ("counter", "show"), ("counter", "reverse"), ("stay", "payers")):
        shows(json.dumps(net.cli(CLERK, *command, "S8", fine=(1, 2))), first[:12], second[:12])
    check(counter(net, "leave", first[:12])["stay"] == first and counter(net, "show", second)["at_counter"], "only the first has left")

    counter(net, "reverse", first, "--wait-ms", 30000)
    check(counter(net, "show", "S8")["stay"] == second, "a valid stay goes before a reversed one")
    counter(net, "print", "S8", fine=(1, 2))
    counter(net, "reverse", first, "--wrong-person", "--bill-version", 2, "--wait-ms", 30000)
    check([one["id"] for one in net.post(CLERK, "/v1/stays/query", {"number": "S8"})[1]["stays"]] == [second], "a wrong person's is left out")
    check(net.cli(CLERK, "stay", "payers", "S8")["id"] == second, "so the number means the other one")
    names = [bundles.made_up_name(one) for one in persons]
    check([counter(net, "show", one)["patient_name"] for one in (first, second)] == names, "each stay keeps its own name")
    check(first not in stays_named(net, names[0]) and second in stays_named(net, names[1]), "a wrong person's stay is not found")
    check(len(net.cli(CLERK, "stay", "list", "--number", "S8")["stays"]) == 2, "the list has both")
    shows(json.dumps(counter(net, "leave", "S8", fine=(1, 2))), "(reversed)")


def two_numbers_for_one(net, full):
    person = person_number(43)
    net.enrol([person], product=full)
    settle(net, numbered(net, person, "00888", "000141", 800))
    for invoice, has_code in (("000141", True), ("000141", False), ("141", False)):
        file = numbered(net, person, "888", invoice, 700, has_code)
        check(fault_codes(net, file) == ["invoice_already_reported"], f"the preview of invoice {invoice}")
        shows(json.dumps(settle(net, file, fine=(3,))), "invoice_already_reported", "with stay 00888")
    shows(json.dumps(net.cli(CLERK, "discharge", file, fine=(3,))), "invoice_already_reported", "with stay 00888")

    def readmitted(bundle):
        bundles.resources(bundle, "Encounter")[0]["period"] = {
            name: f"{bundles.today()}T00:00:0{second}+08:00" for name, second in (("start", 2), ("end", 3))}

    check(fault_codes(net, numbered(net, person, "889", "142", 700, change=readmitted)) == [], "a stay that follows is another one")
    check(fault_codes(net, numbered(net, person, "889", "141", 700, False, readmitted)) == ["second_stay"], "but not with that invoice")

    def reissued(bundle):
        readmitted(bundle)
        bundles.resources(bundle, "Claim")[0]["related"] = [{"claim": {"identifier": {"value": "000141"}}, "relationship": {"coding": [{"code": "prior"}]}}]

    file = numbered(net, person, "889", "143", 650, change=reissued)
    check(fault_codes(net, file) == ["second_stay"], "nor if its invoice replaces that one")
    shows(json.dumps(settle(net, file, fine=(3,))), "bill_has_faults", "stay 00888 of this person", "this bill replaces")
    shows(json.dumps(net.cli(CLERK, "discharge", file, fine=(3,))), "stay 00888 of this person", "this bill replaces")
    file = numbered(net, person, "888", "142", 700)
    order = settle(net, file, fine=(3,))
    check(order["task"]["kind"] == "order_unknown", f"its refused bill has another invoice: {order}")
    shows(json.dumps(settle(net, file, "--accept", order["fingerprint"], fine=(3,))), "bill_has_faults", "stay 00888 of this person overlaps")
    shows(json.dumps(net.cli(CLERK, "discharge", file, ACCEPT)), "stay 00888 of this person overlaps")
    check(settle(net, numbered(net, person, "888", "142", 600))["corrected"], "a second stay is corrected as any other")

    both = bundles.at_time_of(40, insured_stays.many_stays([person] * 2, 40))
    for claim, invoice in zip(bundles.resources(both, "Claim"), ("0151", "151")):
        claim["identifier"] = [claim["identifier"][1] | {"value": invoice}]
    bundles.resources(both, "Claim")[1]["item"][0]["net"]["value"] = 110.0
    codes = [one["code"] for one in net.post(CLERK, "/v1/discharges", both)[1]["discharges"]]
    check(codes == ["", "invoice_already_reported"], f"in one file: {codes}")


def invoice_left_out(net, full):
    person = person_number(44)
    net.enrol([person], product=full)
    def newborn(bundle):
        bundles.resources(bundle, "Patient")[0]["birthDate"] = bundles.today().isoformat()

    for stay, invoice, change, words in (("2.02604E+15", "0060", None, "has rounded"), ("S5a", "3.30604E+11", None, "has rounded"),
                                         ("S5a", "0060", newborn, "its own number")):
        shows(json.dumps(settle(net, numbered(net, person, stay, invoice, 800, change=change), fine=(1, 2, 3))), words)
    settle(net, numbered(net, person, "S6", "0061", 800, has_code=False))
    check(fault_codes(net, numbered(net, person, "S6", "61", 700, has_code=False)) == [], "the invoice has only lost its zeros")

    def with_cancelled(bundle):
        claim = bundles.resources(bundle, "Claim")[0]
        bundle["entry"].append({"resource": claim | {"id": "old", "status": "cancelled", "identifier": [claim["identifier"][0] | {"value": "0061"}],
                                                     "total": claim["total"] | {"value": 800}}})

    check(fault_codes(net, numbered(net, person, "S6", "0063", 50, False, with_cancelled)) == [], "the file cancels it")

    def replacing(bundle):
        bundles.resources(bundle, "Claim")[0]["related"] = [{"claim": {"identifier": {"value": "0061"}}, "relationship": {"coding": [{"code": "prior"}]}}]

    check(fault_codes(net, numbered(net, person, "S6", "0063", 50, False, replacing)) == [], "the new invoice replaces it")
    file = numbered(net, person, "S6", "0063", 50, has_code=False)
    check(fault_codes(net, file) == ["order_unknown", "invoice_missing"], "a late invoice alone")
    shows(json.dumps(settle(net, file, fine=(3,))), "order_unknown", "0061")
    check(net.cli(CLERK, "discharge", file, ACCEPT)["discharges"][0]["corrected"], "a clerk accepts that it counts as reversed")

    def cancelled(bundle):
        bundles.resources(bundle, "Claim")[0]["status"] = "cancelled"

    check(fault_codes(net, numbered(net, person, "S6", "0063", 50, False, cancelled)) == [], "a reversal of the valid invoice")
    file = numbered(net, person, "S6", "0061", 800, False, cancelled)
    shows(json.dumps(settle(net, file, fine=(3,))), "bill_has_faults", "earlier version")
    check(counter(net, "show", "S6")["total"] == 50_00, "the cancellation of the old invoice leaves the new one")


def preview_that_differs(net, full):
    net.enrol([ZHAO], product=full)
    unvisited = net.cli("bureau-auditor", "audit", "person", "--number", ZHAO, "--prove", net.root / "none.json")
    check(unvisited["accesses"] == unvisited["evidence"] == [], f"an answer without a list to prove: {unvisited}")
    file = bill(net, 4, ZHAO, [("surgery", 8000, "A")])
    check(payers(counter(net, "preview", file)) == agreed(8000), "the limit is untouched")
    net.cli("hospital-b-registrar", "counter", "settle", bill(net, 5, ZHAO, [("surgery", 5000, "A")]), "--wait-ms", 30000)
    shows(screen(net, "settle", file, "--wait-ms", 30000), "5,000.00 agreed;", "; the preview said 8,000.00")


def bureau(net, table, confirmed):
    net.enrol([SUN], product=confirmed)
    wait_for_cover(net, SUN, "ready")
    hospital = json.loads(net.profile(CLERK).read_text(encoding="utf-8"))["institution_name"]
    table.write_text("number,hospital,person,total,basic_pool,serious_illness,aid,other_funds,class_c\n"
                     f"JS-6,{hospital},{SUN},5000.00,1000.00,0,0,0,2000.00\n", encoding="utf-8")

    def with_class(name):
        return bill(net, 6, SUN, [("drug", 3000, name), ("implant", 2000, "C")], {"basic-pool": 1000}, "JS-6")

    found = counter(net, "preview", with_class("C"))["faults"]
    check([one["code"] for one in found] == ["bureau_class_c"], f"{found}")
    shows(json.dumps(settle(net, with_class("C"), fine=(3,))), "sum of class C")
    shows(json.dumps(net.cli(CLERK, "discharge", with_class("C"), fine=(3,))), "bureau_class_c")
    check(not is_reported(net, 6), "a wrong class is stopped")
    split = settle(net, with_class("C"), ACCEPT)
    check(payers(split) == [("person_decides", None)] and "class_c" in split["message"], f"unsigned, it goes to a person: {split}")
    shows(split["payers"][0]["reason"], "no bureau has confirmed")
    split = settle(net, with_class("B"))
    check(payers(split) == agreed(2000) and "bureau" not in split["message"], f"the bureau signs the right bill: {split}")
    split = settle(net, bill(net, 7, SUN, [("drug", 700, "C")], settlement="JS-7"), ACCEPT)
    check(payers(split) == [("person_decides", None)] and "knows no settlement" in split["message"], f"{split}")


def settlement_of_one_stay(net):
    def once_more(number):
        return settle(net, bill(net, number, SUN, [("drug", 3000, "B"), ("implant", 2000, "C")], {"basic-pool": 1000}, "JS-6"), ACCEPT)

    split = once_more(61)
    check(payers(split) == [("person_decides", None)] and "for another stay" in split["message"], f"a settlement confirms one stay: {split}")
    counter(net, "reverse", "ZY-DEMO-00006", "--bill-version", 2)
    reversed_at = net.status("hospital-a")["certified_height"]
    network.wait_for("the bureau has the reversal", 30, lambda: net.status("bureau")["certified_height"] >= reversed_at)
    split = once_more(62)
    check(payers(split) == agreed(2000), f"a reversal releases the settlement: {split}")


def list_of_another_insurer(net):
    folder = bundles.EXAMPLES / "products"
    net.cli("insurer-b-registrar", "catalog", "publish", folder / "list-critical-illnesses.json")
    network.wait_for("the other insurer sees the list", 30, lambda: "versions" in net.cli(
        "insurer-a-registrar", "catalog", "show", folder / "list-critical-illnesses.json", fine=None))
    publish = ("insurer-a-registrar", "product", "publish", folder / "employees.json")
    shows(json.dumps(net.cli(*publish, fine=(1, 2, 3))), "kept by another insurer", "--foreign-lists")
    net.cli(*publish, "--foreign-lists")


def insurer_away(net):
    net.kill("insurer-b")
    wait_for_cover(net, WANG, "ready", "insurer_offline", "ready")
    file = bill(net, 8, WANG, [("bed", 2000, "A"), ("implant", 1000, "C")])
    check([state for state, _ in payers(counter(net, "preview", file))] == ["agreed", "no_answer", "no_answer"], "later payers wait")
    began = time.monotonic()
    split = counter(net, "settle", file, "--wait-ms", 1500, ACCEPT)
    check(time.monotonic() - began >= 1.5 and not split["complete"] and split["payers"][1]["pays_fen"] is None, f"{split}")
    network.wait_for("the first payer", 30, lambda: counter(net, "show", split["stay"])["payers"][0]["state"] == "agreed")
    shows(screen(net, "show", "ZY-DEMO-00008"), "- no answer yet", "or less, if you wait")
    due = counter(net, "show", split["stay"])["due_now_fen"]
    began = time.monotonic()
    _, left = net.post(CLERK, f"/v1/stays/{split['stay']}/leave", {"paid_fen": due})
    check(time.monotonic() - began < 5 and left["paid_fen"] == left["patient_pays_fen"] and not left["at_counter"], f"{left}")


def narrow_consents(net):
    """A consent for one stay, and one that lets no program read."""
    net.start()
    city, full = net.publish(CITY), net.publish(FULL | {"authorization": "per_claim"}, "insurer-b")
    net.enrol([WANG], product=city)
    net.enrol([WANG], insurer="insurer-b", product=full)
    wait_for_cover(net, WANG, "ready", "consent_missing")
    consent(net, WANG, "insurer-b", "--encounter", "ZY-DEMO-00001")
    check(states(net, WANG, "--stay", "ZY-DEMO-00001") == ["ready", "ready"], "a consent for one stay counts for it")
    check(states(net, WANG, "--stay", "ZY-DEMO-00002") == ["ready", "consent_missing"], "and for no other")
    check(states(net, WANG, "--day", "2020-01-01") == [] and states(net, STRANGER) == [], "no cover")
    file = bill(net, 1, WANG, [("implant", 8000, "C")])
    preview = counter(net, "preview", draft_of(file))
    check(payers(preview) == agreed(400, 7600) and preview["complete"] and preview["patient_pays_fen"] == 0, f"{preview}")

    enrol_without_consent(net, "insurer-a", city, LI)
    consent(net, LI, "insurer-a", "--no-automatic")
    check(states(net, LI) == ["person_decides"], "the consent lets no program read")
    check(payers(counter(net, "preview", bill(net, 2, LI, [("implant", 8000, "C")]))) == [("person_decides", None)], "so no preview")
    net.cli("insurer-a-registrar", "counter", "cover", "--person", WANG, fine=(3,))


def test(make_network, _options):
    net = make_network()
    table = net.root / "settlements.csv"
    net.configure("bureau", settlement_program=json.dumps([sys.executable, str(bundles.EXAMPLES / "ports" / "settlement.py"), str(table)]))
    net.configure("insurer-a", service_telephone='"400-000-0001"')
    net.start()
    city, full = net.publish(CITY), net.publish(FULL)
    copay = net.publish(product("Co-payments", 20, "inside_catalogue", tiers=(("2000.00", "0.7"),)), "insurer-b")
    stay_with_three_insurers(net, city, copay, full)
    faults(net, city)
    late_repeats(net)
    benefit_above_bill(net)
    earlier_payer_falls_last(net, city, full)
    settle_after_consent(net, full)
    one_number_for_two(net, full)
    two_numbers_for_one(net, full)
    invoice_left_out(net, full)
    preview_that_differs(net, full)
    bureau(net, table, net.publish(product("Confirmed", 10, "outside_catalogue", public_settlement="confirmed")))
    list_of_another_insurer(net)
    insurer_away(net)
    repeat_after_kill(net)
    looks_after_restart(net)
    settlement_of_one_stay(net)
    net.stop()
    narrow_consents(make_network())


if __name__ == "__main__":
    network.main(test)
