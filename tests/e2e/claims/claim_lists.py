"""Lists of claims and cases come in pages from an index. A node whose index is outdated builds it again, and goes on
with the work that it finds."""

import json
import pathlib
import shutil
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import insured_stays
from support import network

PERSON = "999999198504040046"
ADJUSTER = "insurer-a-adjuster"


def get(net, profile, target):
    empty = net.root / "empty"
    empty.touch()
    asked = net.run(net.programs.load, "--network", net.directory, "--method", "GET", "--target", target,
                    "--profile", net.profile(profile), "--post", empty)
    return json.loads(json.loads(asked.stdout)["body"])


def pages(net, profile, target, rows):
    """The claims of each page."""
    out, after = [], ""
    while True:
        page = get(net, profile, target + after)
        out.append([one["claim"] for one in page[rows]])
        if page["next"] is None:
            return out
        after = f"&after={page['next']}"


def listed(net, *options, profile=ADJUSTER):
    return [one["claim"] for one in net.cli(profile, "claim", "list", *options)["claims"]]


def report(net, number):
    return insured_stays.report(net, number, PERSON, [("surgery", 40000.0, "C")])["claims"][0]["claim"]


def wait(net, claim, *states):
    network.wait_for(f"the claim is {states}", 60, lambda: net.cli(ADJUSTER, "claim", "show", claim)["state"] in states)


def check_lists(net, paid, held):
    everything = paid + held
    found = pages(net, ADJUSTER, "/v1/claims?newest=1&limit=3", "claims")
    network.check(found == [everything[1:], everything[:1]], f"the newest page first: {found}")
    found = pages(net, "bureau-officer", "/v1/claims?limit=3", "claims")
    network.check([sorted(page) for page in found] == [sorted(everything)[:3], sorted(everything)[3:]], f"by id: {found}")
    network.check(listed(net, "--state", "in_review") == held, "one state")
    network.check(listed(net, "--state", "in_review", "--limit", "2") == held[1:], "the newest of one state")
    network.check(listed(net, profile="hospital-a-compliance") == everything, "the hospital's claims")
    network.check(listed(net, profile="insurer-b-adjuster") == [], "another insurer sees none")
    found = pages(net, ADJUSTER, "/v1/cases?limit=2", "cases")
    network.check(found == [held[:2], held[2:]], f"the most urgent cases first: {found}")
    bills = sorted(net.cli(ADJUSTER, "claim", "show", one)["record"] for one in everything)
    page = net.cli(ADJUSTER, "record", "list", "--limit", "3")
    rest = net.cli(ADJUSTER, "record", "list", "--after", page["next"])
    found = [[one["record"] for one in part["records"]] for part in (page, rest)]
    network.check(found == [bills[:3], bills[3:]] and rest["next"] is None, f"the bills that the insurer received: {found}")
    own = {one["record"] for one in net.cli("hospital-a-doctor", "record", "list")["records"]}
    network.check(own >= set(bills), f"the hospital's records: {own}")
    first = net.cli(ADJUSTER, "claim", "cases", "--limit", "1")["cases"]
    network.check([one["claim"] for one in first] == held[:1], f"one case: {first}")


def check_counts_and_details(net, paid, held):
    second = net.cli(ADJUSTER, "claim", "show", held[0])
    for query, total in (("newest=1", 4), ("state=in_review", 3), (f"filed_to_ms={second['filed_ms']}", 1),
                         (f"filed_from_ms={second['filed_ms']}&insurer={second['insurer']}", 3), (f"reporter={second['reporter']}", 4),
                         (f"reporter={net.institution('hospital-b')}", 0), ("due_before_ms=1", 0)):
        page = get(net, ADJUSTER, f"/v1/claims?count=1&limit=1&{query}")
        network.check(page["total"] == total, f"{query}: {page}")
    rows = [one["details"] for one in net.cli(ADJUSTER, "claim", "list", "--details")["claims"]]
    payout = net.cli(ADJUSTER, "claim", "explain", paid[0])["decisions"][-1]["payable_fen"]
    network.check((rows[0]["outcome"], rows[0]["payable_fen"], rows[0]["person"]) == ("paid", payout, "*" * 8 + PERSON[-4:]), f"paid: {rows}")
    network.check([(one["outcome"], one["reasons"]) for one in rows[1:]] == [("open", ["policy_under_review"])] * 3, f"held: {rows}")
    network.check(net.post("insurer-b-adjuster", "/v1/claims/details", {"claims": paid})[0] == 404, "another insurer gets no details")


def check_outcomes(net):
    """The product pays 20 % of a year's expenses from 6,000.00 to 20,000.00, and 80 % above that."""
    adjuster, person = "insurer-b-adjuster", "999999198806150011"
    insured_stays.insure(net, person, insured_stays.publish(net, "tyynb-demo-2026", "insurer-b"), "insurer-b")

    def bill(number, amount):
        return insured_stays.report(net, number, person, [("drug", amount, "C")])["claims"][0]["claim"]

    def expect(claim, states, *wanted, version=1, profile=adjuster):
        def is_there():
            shown = net.questions.ask(net.profile(adjuster), f"/v1/claims/{claim}")[0] or {}
            return shown.get("state") in states and shown["bill_version"] == version

        network.wait_for(f"{states} for {wanted}", 60, is_there)
        (row,) = net.post(profile, "/v1/claims/details", {"claims": [claim]})[1]["claims"]
        network.check((row["outcome"], row.get("payable_fen")) == wanted, f"{wanted}: {row}")
        return row

    settled = ("paid", "closed")
    expect(bill(11, 1000.0), settled, "no_payout", 0)
    delay = net.data("insurer-b") / "payment-service" / "delay_ms"
    delay.write_text("600000")
    large = bill(12, 49000.0)
    expect(large, ["decided"], "payable", 2680000)
    delay.unlink()
    net.cli(adjuster, "payment", "send")
    hidden = expect(large, settled, "not_shown", None, profile="bureau-compliance")
    network.check(not (hidden["person"] or hidden["patient_name"] or hidden["reasons"]), f"only the insurer has details: {hidden}")
    net.post("hospital-a-registrar", "/v1/counter/settle?refund=0&bill_version=1", network.bundles.stay(12, person, [("drug", 9000.0, "C")]))
    expect(large, settled, "overpaid", 2680000, version=2)
    expect(bill(13, 5000.0), settled, "set_off", 0)
    net.cli(adjuster, "policy", "manual-review", net.cli(adjuster, "claim", "show", large)["policy"], "--reason", "抽查")
    declined, withdrawn = bill(14, 700.0), bill(15, 800.0)
    expect(declined, ["in_review"], "open", None)
    net.cli(adjuster, "claim", "review", declined, "--reason", "不属于保险责任", "--verdict", "decline")
    network.check(expect(declined, settled, "declined", 0)["reasons"] == ["declined_by_person"], "the reason")
    net.cli("hospital-a-registrar", "claim", "withdraw", withdrawn, "--reference", "1")
    expect(withdrawn, ["withdrawn"], "ended", None)


def test(make, _):
    net = make()
    net.start()
    product = insured_stays.publish(net, "tyynb-demo-2026")
    insured_stays.insure(net, PERSON, product)
    paid = [report(net, 1)]
    wait(net, paid[0], "paid", "closed")
    net.cli(ADJUSTER, "policy", "manual-review", net.cli(ADJUSTER, "claim", "show", paid[0])["policy"], "--reason", "抽查")
    net.kill("insurer-a")
    local, early = net.data("insurer-a") / "local", net.root / "early"
    shutil.copytree(local, early)
    net.start("insurer-a")
    held = []
    for number in (2, 3, 4):
        held.append(report(net, number))
        wait(net, held[-1], "in_review")
    check_lists(net, paid, held)
    check_counts_and_details(net, paid, held)

    # The index is that of the first claim, and the node has acted on all blocks: no event will name the others again.
    net.kill("insurer-a")
    waiting = report(net, 5)
    shutil.rmtree(local)
    early.rename(local)
    (net.data("insurer-a") / "agents.cursor").write_text(f"{net.status('hospital-a')['certified_height']}\n")
    net.start("insurer-a")
    wait(net, waiting, "in_review")
    found = [one["claim"] for one in net.cli(ADJUSTER, "claim", "cases")["cases"]]
    network.check(found == [*held, waiting], f"the cases after the index was built again: {found}")
    network.check(listed(net) == [*paid, *held, waiting], "all claims are listed again")
    check_outcomes(net)
    net.equal_roots()


network.main(test)
