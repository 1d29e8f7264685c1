"""The requests behind the claims desk: options with one recorded look, the second signature, filters, mailings, payments."""

import json
import pathlib
import re
import sys
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import insured_stays
from support import network
from support.network import check

PERSONS = ["999999198504040046", "999999197003030038", "999999198001010011"]
ADJUSTER, REVIEWER, REGISTRAR = "insurer-a-adjuster", "insurer-a-reviewer", "insurer-a-registrar"
SHORT_LOOK_S = 10


def get(net, target, profile=ADJUSTER):
    answer, error = net.questions.ask(net.profile(profile), target)
    check(answer, f"{target}: {error}")
    return answer


def post(net, target, body, profile=ADJUSTER, status=200):
    found, answer = net.post(profile, target, body)
    check(found == status, f"{target} {body}: {found} {answer}")
    return answer


def paged(net, target, rows):
    out, after = [], ""
    while True:
        page = get(net, target + after)
        out += [one["claim"] for one in page[rows]]
        if page["next"] is None:
            return out
        after = f"&after={page['next']}"


def wait(net, claim, *states):
    network.wait_for(f"the claim is {states}", 60, lambda: net.cli(ADJUSTER, "claim", "show", claim)["state"] in states)


def report(net, number, person, items, state, hospital="hospital-a"):
    claim = insured_stays.report(net, number, person, items, hospital=hospital)["claims"][0]["claim"]
    wait(net, claim, state)
    return claim


def payouts(question):
    return {one["choice"]: one["payable_fen"] for one in question["choices"]}


def two_questions(net, claim):
    """The payout of an answer depends on the answers to the other questions."""
    net.cli(ADJUSTER, "claim", "to-person", claim)
    options = f"/v1/claims/{claim}/options"
    first = net.cli(ADJUSTER, "claim", "options", claim, "--answer", "C")
    check([one["what"] for one in first["questions"]] == ["item_class", "liability"] and "selected" not in first, first)
    # 20% from 6,000.00 to 20,000.00 and 80% above, in each liability by itself.
    check(payouts(first["questions"][1]) == {"belongs": 160000, "accept": 280000, "refuse": 80000}, first["questions"])
    entered = post(net, options, {"answers": ["C", "belongs"], "expenses": [{"liability": 2, "amount_fen": 700000}]})["selected"]
    check(entered["payable_fen"] == 100000 and sum(one["amount_fen"] for one in entered["shares"]) == 2000000, entered)
    for wrong in ({"answers": ["belongs"]}, {"answers": ["C"] * 3}, {"expenses": [{"liability": 9, "amount_fen": 1}]},
                  {"answers": ["C", "belongs"], "refused_items": [{"item": 7, "reason": "x"}]}):
        post(net, options, wrong, status=400)
    post(net, options, {}, REGISTRAR, 403)
    post(net, options, {}, "insurer-b-adjuster", 404)
    preview = post(net, options, {"verdict": "decline", "reason": "不属于保障范围"})["selected"]["letter_zh"]
    net.cli(ADJUSTER, "claim", "review", claim, "--verdict", "decline", "--reason", "不属于保障范围")
    return preview


def filters(net, drug, mixed, paper):
    filed = get(net, f"/v1/claims/{mixed}")["filed_ms"]
    for query, wanted in ((f"reporter={net.institution('hospital-a')}", [mixed, drug]),
                          (f"reporter={net.institution('hospital-a')}&state=in_review", [drug]),
                          (f"insurer={net.institution('insurer-b')}", []), (f"filed_from_ms={filed}", [paper, mixed]),
                          (f"filed_to_ms={filed}", [drug]), (f"due_before_ms={filed + 40 * 86_400_000}", [drug]),
                          (f"due_before_ms={filed + 70 * 86_400_000}", [paper, mixed, drug])):
        check(paged(net, f"/v1/claims?limit=1&{query}", "claims") == wanted, query)
    check([one["claim"] for one in net.cli(ADJUSTER, "claim", "list", "--hospital", "hospital-b")["claims"]] == [paper], "by name")


def mailing(net, declined, paper, preview):
    network.wait_for("letters by deadline", 30, lambda: paged(net, "/v1/mailings?limit=1", "letters") == [declined, paper])
    for claim, about in ((declined, "decision"), (paper, "papers")):
        (letter,) = get(net, f"/v1/mailings?claim={claim}")["letters"]
        check(letter["about"] == about and "printed_ms" not in letter, f"the letter of one claim: {letter}")
    post(net, "/v1/mailings", {"letters": []}, status=400)
    post(net, "/v1/mailings", {"letters": [{"claim": paper, "decision": 1}]}, "hospital-b-registrar", 404)
    check(post(net, "/v1/mailings", {"letters": [{"claim": paper, "decision": 9}]})["failed"], "a letter that does not exist")
    for name, more in (("letters", ()), ("copies", ("--again", network.bundles.today()))):
        sent = net.cli(REGISTRAR, "letter", "send", "--output", net.root / name, *more)
        letters = re.sub(r"(日期：\S+) .*", r"\1", (net.root / name).read_text(encoding="utf-8"))  # a preview has no time of the decision
        check(sent["sent"] == 2 and preview in letters, f"as previewed: {sent} {preview} {letters}")
    wait(net, declined, "closed")
    check(not get(net, "/v1/letters")["letters"] and not get(net, "/v1/mailings")["letters"], "no letter waits")
    check(get(net, f"/v1/mailings?claim={declined}")["letters"][0]["printed_ms"], "a claim's letter that was sent")
    check(not get(net, f"/v1/payments?amounts=0&claim={paper}")["payments"], "a claim without a payment")


def one_look(net, claim, look):
    target, ruling = f"/v1/claims/{claim}/proposal", look["questions"][0]["choices"][0]["ruling"]
    height = look["access_height"]
    again = post(net, target, ruling | {"access": height})
    check(again["access_height"] == height and sum(one["amount_fen"] for one in again["payouts"]) == 5943000, again)
    check(post(net, target, ruling | {"access": height}, REVIEWER)["access_height"] > height, "a colleague needs an own entry")
    check(post(net, target, ruling)["access_height"] > height, "another look is another entry")


def second_signature(net, claim):
    net.cli(ADJUSTER, "claim", "review", claim, "--reason", "属于特定药品目录", "--expense", "2=90000.00")
    for profile, work in ((ADJUSTER, "waits_for_colleague"), (REVIEWER, "second_signature")):
        check([(one["case"], one["work"]) for one in get(net, "/v1/cases", profile)["cases"]] == [("decision", work)], work)
    (waiting,) = net.cli(REVIEWER, "claim", "proposals")["proposals"]
    check(waiting["claim"] == claim and waiting["signed_ms"], waiting)
    net.cli(REVIEWER, "claim", "review", claim, "--proposal", waiting["content_hash"][:8])
    wait(net, claim, "closed")
    post(net, f"/v1/proposals/{waiting['content_hash']}", {}, status=404)
    check([one["amount_fen"] for one in get(net, f"/v1/payments?claim={claim}")["payments"]] == [5943000], "the payment of one claim")


def report_return(net, number, charge, later_items, state):
    bundles = network.bundles
    stay = bundles.stay(number, PERSONS[2], [charge])
    later = bundles.resources(bundles.stay(number, PERSONS[2], later_items), "Claim")[0]
    later["id"] += "-later"
    later["identifier"][1]["value"] = f"77000000{number}"
    stay["entry"].append({"resource": later})
    file = net.root / "two-invoices.json"
    file.write_text(json.dumps(stay), encoding="utf-8")
    claim = net.cli("hospital-a-registrar", "discharge", file)["discharges"][0]["claims"][0]["claim"]
    wait(net, claim, state)
    return claim


def later_returns(net):
    """Each answer deducts a return that is on another invoice than its charge."""
    bed = ("bed", 6000.0, "A", "B1")
    for number, code, return_class, wanted in ((10, "W1", "C", {"accept": 80000}), (12, "W1", "A", {"accept": 80000}),
                                               (14, "XL01EB", "C", {"belongs": 80000, "accept": 80000, "refuse": 0})):
        claim = report_return(net, number, ("item", 15000.0, "C", code), [("item", -5000.0, return_class, code), bed], "in_review")
        options = f"/v1/claims/{claim}/options"
        (question,) = post(net, options, {})["questions"]
        check(payouts(question) == wanted, question)
        check(post(net, f"/v1/claims/{claim}/proposal", question["choices"][0]["ruling"])["payable_fen"] == 80000, "as shown")
        own = post(net, options, {"answers": ["accept"], "expenses": [{"liability": 1, "amount_fen": 700000}]})
        check(own["selected"]["payable_fen"] == 20000, "the adjuster's entry takes precedence")


def returns_count_once(net):
    """A return does not also cut the other items of its invoice, and a discount does not hide an answer."""
    drug = ("drug", 12000.0, "C", "XL01EB")
    claim = report_return(net, 22, drug, [("device", 10000.0, "C", "W1"), ("drug", -4000.0, "C", "XL01EB")], "in_review")
    (question,) = post(net, f"/v1/claims/{claim}/options", {})["questions"]
    check(payouts(question) == {"belongs": 80000 + 40000, "accept": 240000, "refuse": 80000}, question)
    selected = post(net, f"/v1/claims/{claim}/options", {"answers": ["belongs"]})["selected"]
    check(sum(one["amount_fen"] for one in selected["shares"]) == 1800000 and "未计入" not in selected["letter_zh"], selected)
    claim = report(net, 24, PERSONS[2], [drug, ("bed", 1000.0, "A", "B1"), ("discount", -5000.0, "C", "D1")], "in_review")
    (question,) = post(net, f"/v1/claims/{claim}/options", {})["questions"]
    # Under its own liability the drug keeps 8,000.00: the discount takes the bed first.
    check(payouts(question) == {"belongs": 40000, "accept": 20000, "refuse": 0}, question)


def refused_return(net):
    """What the hospital has paid back is never paid."""
    later = [("stent", -10000.0, None, "W2"), ("bed", 12000.0, "A", "B1")]
    claim = report_return(net, 16, ("stent", 30000.0, None, "W2"), later, "waiting_paper")
    post(net, f"/v1/claims/{claim}/supplement", {"content_base64": ""}, "hospital-a-registrar", 400)
    net.cli(ADJUSTER, "claim", "to-person", claim)
    charge, returned = post(net, f"/v1/claims/{claim}/options", {"answers": ["C"]})["questions"]
    check("refuse" in payouts(charge) and payouts(returned) == {"A": 280000, "B": 280000, "C": 280000}, returned)
    ruling = {"verdict": "accept", "reason": "x", "item_classes": [{"item": 0, "class": "C"}], "refused_items": [{"item": 1, "reason": "x"}]}
    check("returned item" in post(net, f"/v1/claims/{claim}/proposal", ruling, status=400)["message"], "refused without its charge")


def enrol_program(net, name, role):
    files, security = net.profile(name).with_suffix(""), "insurer-a-security"
    net.cli(security, "member", "new", files, "--role", role, "--program", f"{name} 1",
            "--responsible", json.loads(net.profile(ADJUSTER).read_text())["member"])
    net.cli(security, "member", "enrol", f"{files}.request.json")
    return json.loads(net.profile(name).read_text())["member"]


def named_program(net, claim):
    """The chain names only the node's program, which reads for a system with an audit role."""
    member = enrol_program(net, "checker", "compliance")
    net.cli("checker", "claim", "explain", claim)
    log = net.cli("insurer-a-compliance", "audit", "staff")
    check(any(member in str(one) and claim in str(one) for one in log["entries"]), f"the staff log names the system: {log}")


def repeated_letter(net):
    """A client that lost the answer gets the same letter again."""
    claim = report(net, 18, PERSONS[1], [("drug", 9000.0, "C", "XL01EB")], "in_review")
    decline = ("claim", "review", claim, "--verdict", "decline", "--reason", "不属于保障范围")
    net.cli(ADJUSTER, *decline)
    wait(net, claim, "paid")
    letters = []
    for profile, request in (("hospital-a-registrar", "1a"), (ADJUSTER, "2b")):
        if letters:
            net.cli("hospital-a-registrar", "claim", "request-review", claim, "--reference", "R-1")
            wait(net, claim, "in_review")
            net.cli(REVIEWER, "claim", "review", claim, "--proposal", net.cli(ADJUSTER, *decline)["content_hash"])
        network.wait_for("the letter", 30, lambda: claim in [one["claim"] for one in get(net, "/v1/letters")["letters"]])
        first, again = (post(net, f"/v1/claims/{claim}/letter", {"request_id": request * 16}, profile) for _ in range(2))
        check(again["letter"] == first["letter"] and (first["repeated"], again["repeated"]) == (False, True), again)
        letters.append(first["letter"])
        network.wait_for("the delivery", 30, lambda: claim not in [one["claim"] for one in get(net, "/v1/letters")["letters"]])
    enrol_program(net, "printer", "claims_adjuster")
    check(post(net, f"/v1/claims/{claim}/letter", {}, "printer")["letter"] == letters[1], "a program gets a letter")
    mailed = post(net, "/v1/mailings", {"letters": [{"claim": claim, "decision": first["decision"]}]}, "printer")
    check(not mailed["failed"], f"a program mails a letter: {mailed}")
    check(all(re.search(r"^日期：[\d-]{10} [\d:]{8}\+08:00$", one, re.MULTILINE) for one in letters), f"whole seconds: {letters}")
    check(["以本通知为准" in one for one in letters] == [False, True], f"the later letter replaces the earlier one: {letters}")


def outdated_answers(net):
    """An answer overrides an expense that contradicts it, and a colleague is not offered what can no longer be signed."""
    first, second = (report(net, number, PERSONS[0], [("drug", 90000.0, "C", f"XL01EB{number}")], "in_review") for number in (20, 21))
    entered = {"expenses": [{"liability": 2, "amount_fen": 5000000}]}
    (question,) = post(net, f"/v1/claims/{first}/options", entered)["questions"]
    check(payouts(question)["refuse"] == 0 < payouts(question)["belongs"], question)
    for claim in (first, second):
        net.cli(ADJUSTER, "claim", "review", claim, "--reason", "属于特定药品目录", "--expense", "2=90000.00")
    name = post(net, f"/v1/claims/{first}/options", {}, REVIEWER)["proposals"][0]["content_hash"]
    net.cli(REVIEWER, "claim", "review", first, "--proposal", name[:8])
    check(not post(net, f"/v1/claims/{second}/options", {}, REVIEWER)["proposals"], "the year's sums have changed")
    check([one["work"] for one in get(net, "/v1/cases", REVIEWER)["cases"] if one["claim"] == second] == ["decision"], "decide again")


def test(make, _):
    net = make()
    net.start()
    terms = network.bundles.product("tyynb-demo-2026") | {"person_above": "50000.00"}
    terms["provenance"].append({"path": "person_above", "kind": "assumed", "source": "for this test"})
    net.enrol(PERSONS, product=net.publish(terms))
    net.cli("bureau-officer", "catalog", "publish", insured_stays.ROOT / "examples/catalog/icd10-clinical-to-insurance.json")
    drug = report(net, 1, PERSONS[0], [("bed", 2850.0, "A"), ("device", 9150.0, "C"), ("drug", 90000.0, "C", "XL01EB")], "in_review")
    look = post(net, f"/v1/claims/{drug}/options", {})
    looked = time.monotonic()
    check(look["bill"]["diagnosis_names"] == ["急性阑尾炎", "高血压"], look["bill"])
    check(payouts(look["questions"][0]) == {"belongs": 5943000, "accept": 6612000, "refuse": 63000}, look["questions"])
    mixed = report(net, 2, PERSONS[1], [("device", 10000.0, None), ("drug", 10000.0, "C", "XL01EB")], "waiting_paper")
    paper = report(net, 3, PERSONS[1], [("device", 900.0, None)], "waiting_paper", "hospital-b")
    filters(net, drug, mixed, paper)
    mailing(net, mixed, paper, two_questions(net, mixed))
    network.wait_for("a look without 'access' has ended", 30, lambda: time.monotonic() > looked + SHORT_LOOK_S)
    paid = report(net, 4, PERSONS[1], [("device", 10000.0, "C")], "closed")
    names = post(net, f"/v1/claims/{paid}/options", {})["bill"]["diagnosis_names"]
    check(names == look["bill"]["diagnosis_names"], f"a decided claim keeps the names: {names}")
    one_look(net, drug, look)
    second_signature(net, drug)
    network.wait_for("pages of payments", 30, lambda: paged(net, "/v1/payments?amounts=0&state=posted&limit=1", "payments") == [drug, paid])
    check(not net.cli(ADJUSTER, "payment", "list", "--state", "refused")["payments"], "none was refused")
    check(net.cli(ADJUSTER, "payment", "send")["sent"] == 0, "what is paid is not sent again")
    later_returns(net)
    returns_count_once(net)
    refused_return(net)
    repeated_letter(net)
    named_program(net, paid)
    outdated_answers(net)


network.main(test)
