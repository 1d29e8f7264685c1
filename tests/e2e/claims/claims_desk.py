"""A day at the claims desk, as docs/spec/claims.md shows it: open cases, a paper, a part that is refused, a large payout that two
adjusters sign, a policy that no program decides, the month's payments."""

import datetime
import concurrent.futures
import json
import pathlib
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import insured_stays
from support import network

PERSONS = ["999999198504040046", "999999197003030038", "999999198806150011"]
ADJUSTER, REVIEWER, HOSPITAL = "insurer-a-adjuster", "insurer-a-reviewer", "hospital-a-registrar"


def state(net, claim):
    return net.cli(ADJUSTER, "claim", "show", claim)["state"]


def wait(net, claim, wanted):
    network.wait_for(f"claim {claim[:12]} is {wanted}", 30, lambda: state(net, claim) == wanted)


def cases(net):
    return {one["claim"]: one["case"] for one in net.cli(ADJUSTER, "claim", "cases")["cases"]}


def payable(net, claim):
    decisions = net.cli(ADJUSTER, "claim", "explain", claim)["decisions"]
    return [one["payable_fen"] for one in decisions if one["outcome"] == "payable"]


def report(net, number, person, items):
    return insured_stays.report(net, number, person, items)["claims"][0]["claim"]


def paper_and_part(net):
    """An item without class: the adjuster asks for a paper, enters the class, and refuses another item."""
    claim = report(net, 1, PERSONS[0], [("device", 30000.0, None), ("cosmetics", 8000.0, "C")])
    wait(net, claim, "waiting_paper")
    net.cli(ADJUSTER, "claim", "to-person", claim)
    net.cli(ADJUSTER, "claim", "ask-paper", claim, "--reason", "请提供进口耗材说明")
    wait(net, claim, "waiting_paper")
    explained = net.cli(ADJUSTER, "claim", "explain", claim)["decisions"][-1]["explanation_zh"]
    network.check("请提供进口耗材说明" in explained, f"the person reads which paper: {explained}")
    facts = net.root / "facts.json"
    facts.write_text('{"items": [{"item": 0, "class": "A"}]}', encoding="utf-8")
    net.cli(HOSPITAL, "claim", "supplement", claim, "--facts", facts)
    wait(net, claim, "in_review")  # the program leaves it to who asked
    review = ["claim", "review", claim, "--reason", "已核对说明", "--set-class", "1=C", "--refuse-item", "2=整形项目", network.ACCEPT]
    printed = net.run(net.programs.cli, "--profile", net.profile(ADJUSTER), "claim", "bill", claim).stdout
    network.check([row.split()[0] for row in printed.splitlines() if "cosmetics" in row] == ["2"], f"items count from 1: {printed}")
    for item, words in ((0, "count from 1"), (3, "no item 3")):
        refused = net.cli(ADJUSTER, "claim", "review", claim, "--reason=x", f"--refuse-item={item}=x", fine=(1, 2))
        network.check(words in refused["message"], refused)
    shown = net.cli(ADJUSTER, *review, "--preview")
    network.check([one["name"] for one in shown["bill"]["items"]] == ["device", "cosmetics"], f"the items: {shown['bill']}")
    # 20% of 14,000.00 above 6,000.00, 80% of 10,000.00 above 20,000.00.
    network.check(shown["payable_fen"] == 1080000, f"the part that is paid: {shown['payable_fen']}")
    net.cli(ADJUSTER, *review)
    wait(net, claim, "paid")
    network.check(payable(net, claim) == [1080000], f"as previewed: {payable(net, claim)}")
    decided = net.cli(ADJUSTER, "claim", "explain", claim)["decisions"][-1]
    adjuster = json.loads(net.profile(ADJUSTER).read_text(encoding="utf-8"))["member"]
    network.check(decided["adjusters"] == [adjuster], f"who decided is named: {decided}")
    staff = net.cli("insurer-a-compliance", "audit", "staff")["entries"]
    network.check((adjuster, "claim review", claim) in [(one["member"], one["action"], one["about"]) for one in staff],
                  f"and in the list of the insurer's auditors: {staff}")
    refused = net.cli(ADJUSTER, "claim", "review", claim, "--reason", "x", fine=(1, 2))
    network.check("not in review" in refused["message"], f"a decided claim is not decided again: {refused}")


def facts_of_others(net):
    """The class of an item decides what is paid, so another hospital cannot bring it. As a paper it is for a person."""
    claim = report(net, 7, PERSONS[0], [("device", 9000.0, None)])
    wait(net, claim, "waiting_paper")
    facts = net.root / "facts-of-others.json"
    facts.write_text('{"items": [{"item": 0, "class": "A"}]}', encoding="utf-8")
    status, _ = net.post("hospital-b-registrar", f"/v1/claims/{claim}/supplement", {"content_base64": "eA=="})
    network.check(status == 404, f"another hospital's paper: {status}")
    facts.write_text("the device is of class A", encoding="utf-8")
    net.cli(HOSPITAL, "claim", "supplement", claim, "--paper", facts)
    wait(net, claim, "in_review")
    paper = net.cli(ADJUSTER, "claim", "review", claim, "--reason", "to see", "--preview")["papers"][0]
    readers = [one["read_by"] for one in net.cli("insurer-a-compliance", "audit", "record", paper)["accesses"]]
    network.check("person" not in readers, f"nobody has read the paper yet: {readers}")
    net.cli(ADJUSTER, "record", "read", paper, "--purpose", "HPAYMT")
    readers = [one["read_by"] for one in net.cli("insurer-a-compliance", "audit", "record", paper)["accesses"]]
    network.check("person" in readers, f"now the adjuster has: {readers}")


def too_many_lines(net):
    """Lines that do not fit the bill are left out wherever it is shown."""
    claim = report(net, 8, PERSONS[1], [("device", 9000.0, None)])
    wait(net, claim, "waiting_paper")
    line = {"invoice": 0, "name": "bed", "code": "1", "amount": "0.01", "class": "A"}
    facts = net.root / "many-lines.json"
    facts.write_text(json.dumps({"lines": [line] * 10_000}), encoding="utf-8")
    net.cli(HOSPITAL, "claim", "supplement", claim, "--facts", facts)
    wait(net, claim, "in_review")
    review = ["claim", "review", claim, "--verdict", "decline", "--reason", "不属于保障范围"]
    shown = net.cli(ADJUSTER, *review, "--preview")
    network.check([one["name"] for one in shown["bill"]["items"]] == ["device"], f"the items: {shown['bill']}")
    net.cli(ADJUSTER, *review)


def large_payout(net):
    """A drug of a liability that persons decide; the payout is above person_above."""
    claim = report(net, 2, PERSONS[1], [("drug", 90000.0, "C", "XL01FD01")])
    wait(net, claim, "in_review")
    wrong = net.cli(ADJUSTER, "claim", "review", claim, "--reason", "x", "--expense", "2=90000.01", fine=(1, 2))
    network.check("whole bill" in wrong["message"], f"not more than the bill: {wrong}")
    review = ["claim", "review", claim, "--reason", "属于特定药品目录", "--expense", "2=90000.00"]
    first = net.cli(ADJUSTER, *review)
    network.check(first["outcome"] == "another_person_must_sign" and state(net, claim) == "in_review",
                  f"one adjuster is not enough: {first}")
    proposal = net.root / "first.json"
    proposal.write_text(json.dumps(first), encoding="utf-8")
    net.cli(REVIEWER, "claim", "review", claim, "--proposal", proposal)
    # 2,800.00 up to 20,000.00, 80% of the 70,000.00 above.
    wait(net, claim, "closed")
    network.check(payable(net, claim) == [5880000], f"by the terms of the second liability: {payable(net, claim)}")


def take_new_keys_early(net):
    """The adjuster switches to new keys before the administrator has put them on the chain."""
    keys = net.root / "adjuster.keys.json"
    new_keys = [net.programs.cli, "--profile", net.profile(ADJUSTER), "member", "new-keys"]
    net.run(*new_keys, "--request", keys)
    network.check("member rotate-key" in net.run(*new_keys, "--finish").stderr, "a warning names the missing step")
    net.cli("insurer-a-security", "member", "rotate-key", keys)


def listed_policy(net, product):
    """The insurer keeps a policy from its program, and who enrolled the person does not decide."""
    enrolled = net.cli(ADJUSTER, "policy", "enrol", "--product", product, "--person", PERSONS[2], *network.bundles.cover(),
                       "--codes", code_file(net, PERSONS[2]))
    policy = enrolled["policies"][0]
    network.check(enrolled["attested"], f"the person agreed: {enrolled}")
    net.cli(ADJUSTER, "policy", "manual-review", policy, "--reason", "重复投保")
    network.check([one["policy"] for one in net.cli(ADJUSTER, "policy", "manual-review")["policies"]] == [policy], "listed")
    claim = report(net, 3, PERSONS[2], [("device", 10000.0, "C")])
    wait(net, claim, "in_review")
    refused = net.cli(ADJUSTER, "claim", "review", claim, "--reason", "x", fine=(1, 2, 3))
    network.check("enrolled this person" in refused["message"], f"another adjuster decides: {refused}")
    take_new_keys_early(net)
    refused = net.cli(ADJUSTER, "claim", "review", claim, "--reason", "x", fine=(1, 2, 3))
    network.check("enrolled this person" in refused["message"], f"also with new keys: {refused}")
    for without_policy in (["--reason", "x"], ["--end"]):
        net.run(net.programs.cli, "--profile", net.profile(ADJUSTER), "policy", "manual-review", *without_policy, fine=(2,))
    net.cli(ADJUSTER, "policy", "manual-review", policy, "--end")
    network.check(cases(net) == {claim: "decision"}, f"one case is open: {cases(net)}")
    net.cli(REVIEWER, "claim", "review", claim, "--reason", "已核对")
    wait(net, claim, "closed")
    network.check(payable(net, claim) == [80000], f"20% above 6,000.00: {payable(net, claim)}")


def code_file(net, person):
    """The person's own one-time code from the bureau's counter."""
    until = (network.bundles.today() + datetime.timedelta(days=1200)).isoformat()
    code = net.cli("bureau-officer", "consent", "authorize", "--person", person, "--grantee", net.institution("insurer-a"),
                   "--to", until)["code"]
    path = net.root / "codes.txt"
    path.write_text(f"{person} {code}\n", encoding="utf-8")
    return path


def test(make, _):
    net = make()
    net.start()
    terms = network.bundles.product("tyynb-demo-2026")
    terms["person_above"] = "50000.00"
    terms["provenance"].append({"path": "person_above", "kind": "assumed", "source": "for this test"})
    product = net.publish(terms, "insurer-a")
    for second_id in ([], ["--product", "ab" * 32, "--version-number", "1"]):
        twice = net.cli("insurer-a-adjuster", "product", "publish", net.root / "product-insurer-a.json", *second_id, fine=(1, 2, 3))
        network.check(product in twice["message"], f"the same terms under a second id: {twice}")
    other = net.root / "at-once.json"
    other.write_text(json.dumps(terms | {"payer_rank": 77}), encoding="utf-8")
    with concurrent.futures.ThreadPoolExecutor(4) as clerks:
        answers = list(clerks.map(lambda _: net.cli("insurer-a-adjuster", "product", "publish", other, fine=None), range(4)))
    network.check(sum("product" in one for one in answers) == 1, f"the same terms at the same moment: {answers}")
    for person in PERSONS[:2]:
        insured_stays.insure(net, person, product)
    paper_and_part(net)
    large_payout(net)
    listed_policy(net, product)
    facts_of_others(net)
    too_many_lines(net)
    today = network.bundles.today().isoformat()
    payments = net.cli(ADJUSTER, "payment", "list", "--from", today, "--to", today)["payments"]
    network.check(sorted(one["amount_fen"] for one in payments) == [80000, 1080000, 5880000], f"the day's payments: {payments}")
    network.check(not net.cli(ADJUSTER, "payment", "list", "--to", "2026-01-01")["payments"], "no earlier ones")
    for payment in payments:
        recomputed = net.cli("insurer-a-compliance", "audit", "payout", payment["claim"], "--open")
        network.check(recomputed["holds"], f"what persons entered is recomputed: {recomputed}")
    net.equal_roots()
    print("a paper asked for, a part refused, a large payout signed by two, the day's payments listed")


network.main(test)
