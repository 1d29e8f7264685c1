"""Bills as hospitals send them: a stay is recognized in every spelling of its number, one that cannot be reported does not
block the others, a returned item is not paid, and slips that the file itself shows use up no stay."""

import copy
import datetime
import json
import pathlib
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import insured_stays
from support import network
from support.network import bundles

PERSON = "999999198505040046"
OTHER = "999999198806150011"
OTHER_BEFORE_1999 = "999999880615001"  # the number of OTHER with 15 digits
SWAPPED = "999999198805610011"  # two digits of OTHER: the check character does not fit


def saved(net, name, bundle, encoding="utf-8"):
    file = net.root / f"{name}.json"
    file.write_bytes(json.dumps(bundle, ensure_ascii=False).encode(encoding))
    return file


def both(one, two):
    """One file of two stays, each with names of its own."""
    second = json.loads(json.dumps(two).replace("urn:uuid:0", "urn:uuid:f").replace("published-case", "second-case"))
    return one | {"entry": one["entry"] + second["entry"]}


def padded(bundle):
    out = copy.deepcopy(bundle)
    encounter = bundles.resources(out, "Encounter")[0]["identifier"][0]
    encounter["value"] = encounter["value"].lower() + "  "
    invoice = bundles.resources(out, "Claim")[0]["identifier"][1]
    invoice["value"] += " "
    return out


def refuse_second_policy(net, product):
    """A list that is sent twice pays once."""
    command = ["policy", "enrol", "--product", product, *bundles.cover(), "--person", PERSON]
    again = net.run(net.programs.cli, "--profile", net.profile("insurer-a-adjuster"), "--json", *command, fine=None)
    network.check(again.returncode != 0 and "already_exists" in again.stdout, f"enrolled again: {again}")
    third = "999999197003030038"
    answer = net.cli("insurer-a-adjuster", *command, "--person", third, "--person", third, "--skip-enrolled")
    network.check(len(answer["policies"]) == 1 and answer["skipped_enrolled"] == 2, f"only the new person: {answer}")


def wait_without_split(net):
    """Who paid what is not guessed: the hospital learns how much is unexplained, and the claim waits for a paper."""
    stay = bundles.stay(20, PERSON, [("surgery", 700.0, "A")])
    claim = bundles.resources(stay, "Claim")[0]

    def report(parts, *options):
        stated = [{"url": part, "valueMoney": {"value": yuan, "currency": "CNY"}} for part, yuan in parts.items()]
        claim["extension"] = [{"url": bundles.PAYMENT_URL, "extension": stated}] if parts else []
        return net.cli("hospital-a-registrar", "discharge", saved(net, "split", stay), *options)["discharges"][0]

    for version, (parts, missing, reason) in enumerate((({}, 70000, "payment_split_missing"), ({"basic-pool": 400}, 30000, "payment_parts_mismatch"))):
        reported = report(parts, "--bill-version", version)
        network.check(reported["problems"] == [f"payment_parts_mismatch {missing}"], f"the answer names the amount: {reported}")
        filed = reported["claims"][0]["claim"]

        def waits():
            if net.cli("insurer-a-adjuster", "claim", "show", filed)["state"] != "waiting_paper":
                return False
            decision = net.cli("insurer-a-adjuster", "claim", "explain", filed)["decisions"][-1]
            return [one["code"] for one in decision["reasons"]] == [reason]

        network.wait_for(f"it waits for a paper: {reason}", 30, waits)
    corrected = report({"basic-pool": 400, "aid": 100, "cash": 200}, "--bill-version", 2)
    network.check(corrected["corrected"], f"reported again with it: {corrected}")
    claim = corrected["claims"][0]["claim"]
    network.wait_for("it is paid", 30, lambda: net.cli("insurer-a-adjuster", "claim", "show", claim)["state"] == "closed")
    paid = net.cli("insurer-a-adjuster", "claim", "explain", claim)["decisions"][-1]["payable_fen"]
    network.check(paid == 20000, f"700.00 less 500.00: {paid}")


def pay_in_order(net):
    """The insurer with the lower payer_rank pays first, however fast the other one is."""
    person = "999999195409090031"
    for insurer, rank in (("insurer-b", 10), ("insurer-a", 30)):
        product = net.publish(bundles.product("full-indemnity") | {"payer_rank": rank}, insurer)
        insured_stays.insure(net, person, product, insurer)
    for number in range(10, 13):
        stay = bundles.as_of_today(bundles.stay(number, person, [("surgery", 1000.0, "A", f"S{number}")]))
        claims = net.cli("hospital-a-registrar", "discharge", saved(net, f"ranked-{number}", stay))["discharges"][0]["claims"]
        network.check(len(claims) == 2, f"both insurers have a claim: {claims}")

    def paid_by(insurer):
        return sum(payment["amount_fen"] for payment in net.cli(f"{insurer}-adjuster", "payment", "list")["payments"])

    def closed():
        claims = net.cli("bureau-auditor", "claim", "list")["claims"]
        return all(claim["state"] in ("paid", "closed", "void") for claim in claims)

    before = paid_by("insurer-a")
    network.wait_for("all claims are settled", 90, closed)
    network.check(paid_by("insurer-b") == 300000, "the first payer pays all of three bills")
    network.check(paid_by("insurer-a") == before, "nothing is left for the second one")


def test(make, options):
    net = make()
    net.start()
    product = insured_stays.publish(net, "full-indemnity")
    for person in (PERSON, OTHER):
        insured_stays.insure(net, person, product)

    def report(name, bundle, *options, fine=(0,), **more):
        return net.cli("hospital-a-registrar", "discharge", saved(net, name, bundle, **more), *options, fine=fine)

    stay = bundles.as_of_today(bundles.stay(1, PERSON, [("bed", 120.0, "A"), ("drug", 80.5, "A"), ("drug", -10.5, None)]))
    future = bundles.as_of_today(bundles.stay(2, OTHER, [("bed", 50.0, "A")]))
    tomorrow = (bundles.today() + datetime.timedelta(days=1)).isoformat()
    bundles.resources(future, "Encounter")[0]["period"]["end"] = tomorrow
    answer = report("both", both(stay, future), fine=(1,))
    network.check([one["outcome"] for one in answer["discharges"]] == ["filed"], f"the good stay is filed: {answer}")
    network.check([one["encounter"] for one in answer["skipped"]] == ["ZY-DEMO-00002"], f"the other is named: {answer}")

    again = report("padded", padded(stay))["discharges"][0]
    network.check(again["repeated"] and again["claims"] == answer["discharges"][0]["claims"],
                  f"the same stay in another spelling: {again}")

    wrong = bundles.as_of_today(bundles.stay(3, SWAPPED, [("bed", 50.0, "A")]))
    answer = net.run(net.programs.cli, "--profile", net.profile("hospital-a-registrar"), "--json", "discharge",
                     saved(net, "swapped", wrong), fine=None)
    network.check(answer.returncode != 0 and "fhir_no_person" in answer.stdout + answer.stderr, f"swapped digits: {answer}")
    right = bundles.as_of_today(bundles.stay(3, OTHER_BEFORE_1999, [("bed", 50.0, "A")]))
    answer = report("right", right, "--encoding", "GB18030", encoding="gb18030")["discharges"][0]
    network.check(answer["outcome"] == "filed", f"with the person's old number, and saved by a Chinese program: {answer}")

    def paid():
        payments = net.cli("insurer-a-adjuster", "payment", "list")["payments"]
        return payments if len(payments) == 2 else None

    refuse_second_policy(net, product)

    amounts = sorted(payment["amount_fen"] for payment in network.wait_for("both are paid", 60, paid))
    network.check(amounts == [5000, 19000], f"120.00 + 80.50 - 10.50 and 50.00: {amounts}")
    wait_without_split(net)
    pay_in_order(net)
    return 0


network.main(test)
