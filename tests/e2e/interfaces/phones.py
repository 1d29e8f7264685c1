"""A phone shows the data of its person and of nobody else, until it is removed. The counter sees what came of a stay."""

import pathlib
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from interfaces import city_portal
from support import adapters, insured_stays
from support import network
from support.network import bundles, check
from support.phone import Phone

PERSON, OTHER, UNINSURED = "999999198504040046", "999999198806150011", "999999198001010011"
REVOKER = "999999199203030031"
REGISTRAR, OFFICER = "hospital-a-registrar", "bureau-officer"
ITEMS = [("surgery", 3000.0, "A"), ("disposables", 28000.1, "C")]


def refused(answer, *statuses):
    check(answer[0] in statuses, f"refused with {statuses}: {answer}")


def report(net, number, person, items):
    status, answer = net.post(REGISTRAR, "/v1/discharges", bundles.stay(number, person, items))
    check(status == 200, f"stay {number}: {answer}")
    net.written = max(net.written, answer["discharges"][0]["height"])
    return answer["discharges"][0]


def claim_in(net, states, number, items):
    claim = report(net, number, PERSON, items)["claims"][0]["claim"]
    network.wait_for(f"the claim is {states}", 60, lambda: net.cli(REGISTRAR, "claim", "show", claim)["state"] in states)
    return claim


def registration(net):
    phone = Phone(net, REGISTRAR)
    refused(phone.send("/v1/my/status"), 401)
    asked = {"person": {"value": PERSON}, "key": phone.key(), "form": "7"}
    refused(net.post(REGISTRAR, "/v1/phones", asked | {"form": "none"}), 400)
    refused(net.post("insurer-a-registrar", "/v1/phones", asked), 403)
    refused(phone.admit(PERSON).send("/v1/my/claims"), 403)
    refused(net.post(REGISTRAR, "/v1/phones", asked | {"person": {"value": OTHER}}), 409)
    refused(phone.register().send("/v1/claims"), 401, 403)
    refused(net.post(REGISTRAR, "/v1/my/keys", {}), 403)
    # Prepared for another person, the key stays that of the first.
    net.post(REGISTRAR, "/v1/person-keys", asked | {"person": {"value": OTHER}})
    check(phone.ask("status")["person"].endswith(PERSON[-4:]), "the key keeps its person")
    return phone


def counter(net, claim):
    bills = [net.post(REGISTRAR, "/v1/discharges/check", bundles.stay(number, PERSON, items))[1]["bills"][0]
             for number, items in ((1, ITEMS), (1, ITEMS[:1]), (9, ITEMS[:1]))]
    check([one["report"] for one in bills] == ["repeated", "correction", "new"], f"checked: {bills}")
    unsplit = bundles.stay(9, PERSON, ITEMS)
    bundles.resources(unsplit, "Claim")[0].pop("extension")
    check(bills[0]["has_payment_split"] and not net.post(REGISTRAR, "/v1/discharges/check", unsplit)[1]["bills"][0]["has_payment_split"],
          "a bill that does not say what basic insurance paid")
    report(net, 2, UNINSURED, ITEMS)

    def stays(*options):
        return [(one["number"][-1], one["waits_for"]) for one in net.cli(REGISTRAR, "stay", "list", *options)["stays"]]
    check(stays() == [("2", "policy"), ("1", "nothing")], f"a check reports nothing: {stays()}")
    check(stays("--waiting") == stays("--person", UNINSURED) == stays("--number", "ZY-DEMO-00002") == [("2", "policy")], "filters")
    refused(net.post("hospital-b-registrar", f"/v1/stays/{claim}/payers", {}), 404)
    return net.cli(REGISTRAR, "stay", "payers", "ZY-DEMO-00001")["claims"][0]["payable_fen"]


def own_data_only(phone, other, claim, payable):
    check("paid" in [one["what"] for one in phone.rows("reminders")], "a reminder of the payout")
    before = phone.rows("claims")[0]
    check(phone.ask("claims?amounts=1")["claims"][0]["payable_fen"] == payable and "payable_fen" not in before, "the amount, if asked for")
    check(phone.rows("claims")[0]["letter"] == before["letter"], "the list hands over no letter")
    letter = phone.ask(f"claims/{claim}/letter", {"language": "en"})
    rest = sum(line["amount_fen"] for line in letter["lines"])
    check(0 < payable == letter["payable_fen"] == 3100010 - rest and f"{payable / 100:,.2f}" in letter["letter"], f"{letter}")
    (number,) = phone.rows("claims")[0]["decisions"]
    check(phone.ask(f"claims/{claim}/letter", {"decision": number, "language": "en"})["letter"] == letter["letter"], "by its number")
    check(["data_officer"] in [one["roles"] for one in phone.rows("accesses")], "the clerk's look at the payers is listed")
    opened = network.wait_for("the letter's entry", 30, lambda: [one for one in phone.rows("accesses") if "letter_for_name" in one])
    staff = [one for one in phone.rows("accesses") if one["read_by"] == "person" and not one["roles"]]
    check(opened[0]["read_by"] == "program" and not staff, f"the own letter is no reading by the insurer's staff: {opened}, {staff}")
    check(other.rows("claims") == other.rows("accesses") == other.rows("reminders") == [], "nothing of another person")
    revoke = f"consents/{phone.rows('consents')[0]['consent']}/revoke"
    for path in (revoke, *(f"claims/{claim}/{what}" for what in ("letter", "review", "withdraw"))):
        refused(other.send(f"/v1/my/{path}", {}), 404)
    prepared = phone.ask(revoke, {})["to_sign"]
    refused(other.send("/v1/my/operations", other.signed(prepared)), 404)
    refused(phone.send("/v1/my/operations", phone.signed(prepared) | {"cosignatures": []}), 400)
    review = phone.signed(phone.ask(f"claims/{claim}/review", {})["to_sign"])
    check(phone.ask("operations", review)["height"] == phone.ask("operations", review)["height"], "a repetition is one request")
    check(phone.rows("claims")[0]["state"] == "in_review", "the person asked for a review")


def reversals(net, other, paid):
    """The wrong person keeps a reversed claim, and the right one gets another."""
    unclear = [("drug", 500.0, None)]
    wrong = claim_in(net, ("opened", "waiting_paper"), 3, unclear)
    check(insured_stays.report(net, 3, OTHER, unclear, corrects=True)["corrected"], "the stay is given to the right person")
    (moved,) = other.rows("claims")
    for claim in (paid, wrong):
        refused(other.send(f"/v1/my/claims/{claim}/letter", {}), 404)
    second = Phone(net, OFFICER).admit(PERSON).register()
    check({one["claim"] for one in second.rows("claims")} == {paid, wrong}, "the wrong person has only the own claims")
    refused(second.send(f"/v1/my/claims/{moved['claim']}/letter", {}), 404)
    stay = net.cli(REGISTRAR, "claim", "show", moved["claim"])["encounter"]
    net.cli(REGISTRAR, "counter", "reverse", stay, "--wrong-person", "--wait-ms", 0)
    check(other.rows("claims") == [], "the hospital knows that the reversed stay was not this person's")
    return second


def removal(net, phone, other):
    statuses = [other.send("/v1/my/status")[0] for _ in range(61)]
    check((statuses[0], statuses[-1]) == (200, 503), f"60 requests a minute: {statuses}")
    phone.ask("status")
    net.cli(REGISTRAR, "consent", "remove-key", other.key())
    refused(other.send("/v1/my/status"), 401)
    check(net.cli(OFFICER, "phone", "remove", "--person", PERSON, "--form", "8")["removed"] == len(phone.keys), "all keys")
    refused(phone.send("/v1/my/claims"), 401)
    check(net.cli(OFFICER, "phone", "list", "--person", PERSON)["keys"] == [], "no key is left")


def key_in_a_file(net):
    (net.root / "words").write_text("eight or more\n")
    key = ["--person-key", net.root / "own.key", "--key-passphrase-file", net.root / "words"]
    net.cli(REGISTRAR, "consent", "new-key", *key[1:])
    net.cli(REGISTRAR, "consent", "register-key", "--person", PERSON, "--form", "9", *key)
    shown = net.run(net.programs.cli, "--profile", net.profile(REGISTRAR), "my", "consents", *key).stdout
    check("effective" in shown, f"the command line shows the same: {shown}")
    shown = net.run(net.programs.cli, "--profile", net.profile(REGISTRAR), "my", "accesses", *key).stdout
    check("NOT INCLUDED" in shown, f"and says who knows of further accesses: {shown}")


def revoke_all(phone):
    for one in phone.rows("consents"):
        if one["state"] == "effective":
            phone.write(phone.ask(f"consents/{one['consent']}/revoke", {})["to_sign"])


def new_consent(net, policy):
    """A stay between a revocation and a new consent gets its claim. No other phone can give that consent."""
    phone, stranger = (Phone(net, REGISTRAR).admit(one).register() for one in (REVOKER, UNINSURED))
    (own,) = phone.rows("policies")
    check(own["policy"] == policy and own["has_consent"] and own["liabilities"] and "offer" not in own, f"the own policy: {own}")
    check(stranger.rows("policies") == [], "no policy of another person")
    give = f"policies/{policy}/consent"
    refused(phone.send(f"/v1/my/{give}", {}), 409)
    revoke_all(phone)
    check(not phone.rows("policies")[0]["has_consent"] and not report(net, 4, REVOKER, ITEMS)["claims"], "the stay waits")
    refused(stranger.send(f"/v1/my/{give}", {}), 404)
    prepared = phone.ask(give, {})["to_sign"]
    refused(stranger.send("/v1/my/operations", stranger.signed(prepared)), 404)
    refused(phone.send("/v1/my/operations", stranger.signed(prepared)), 403)
    phone.write(prepared)
    check(phone.rows("policies")[0]["has_consent"], "the new consent serves the policy")
    network.wait_for("the phone shows the stay's claim", 40, lambda: len(phone.rows("claims")) == 1, every=2)
    revoke_all(phone)
    refused(phone.send("/v1/my/operations", phone.signed(prepared)), 400)
    unseen = phone.ask(give, {})["to_sign"]
    product = net.cli("insurer-a-adjuster", "product", "register", *network.bundles.cover())["product"]
    (added,) = net.cli("insurer-a-registrar", "policy", "enrol", "--product", product, *network.bundles.cover(), "--person", REVOKER)["policies"]
    check(len(phone.rows("policies")) == 2, "the insurer has added a policy")
    refused(phone.send("/v1/my/operations", phone.signed(unseen)), 400)

    key = ["--person-key", net.root / "revoker.key", "--key-passphrase-file", net.root / "words"]
    net.cli(REGISTRAR, "consent", "new-key", *key[1:])
    net.cli(REGISTRAR, "consent", "register-key", "--person", REVOKER, "--form", "10", *key)
    given = net.cli(REGISTRAR, "my", "consent", policy[:12], *key)
    check(set(given["policies"]) == {policy, added}, f"the command names all policies: {given}")
    check([one["has_consent"] for one in net.cli(REGISTRAR, "my", "policies", *key)["policies"]] == [True, True], "both are served")


def cut_off(net):
    phone = Phone(net, REGISTRAR).admit(OTHER).register()
    net.kill("hospital-b", "insurer-a", "insurer-b", "bureau")
    network.wait_for("the node notices it", 60, lambda: not net.status("hospital-a")["ready"])
    refused(phone.send("/v1/my/claims"), 503)


def test(make, _options):
    net = make()
    adapters.send_notices(net)
    net.start()
    policies = net.enrol([PERSON, OTHER, REVOKER], product=insured_stays.publish(net, "tyynb-demo-2026"))
    phone, other = registration(net), Phone(net, REGISTRAR).admit(OTHER).register()
    claim = claim_in(net, ("paid", "closed"), 1, ITEMS)
    own_data_only(phone, other, claim, counter(net, claim))
    removal(net, reversals(net, other, claim), other)
    key_in_a_file(net)
    new_consent(net, policies[2])
    if network.SUITE == "default":  # the example portal has only PyNaCl
        city_portal.test(net)
    cut_off(net)


network.main(test)
