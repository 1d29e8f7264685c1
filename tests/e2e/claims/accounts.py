"""Monthly accounts with a positive, a negative and a zero sum: who may confirm and when, a receiver that is silent, a node that
lost its amounts, and what the bureau sees."""

import csv
import datetime
import io
import json
import pathlib
import shutil
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import insured_stays
from support import network
from support import shifted_clock
from support.network import bundles, check

ANNA, BORIS = "999999198504040046", "999999198806150011"
CLERK, ADJUSTER, OFFICER = "hospital-a-registrar", "insurer-a-adjuster", "bureau-compliance"
DAY_S = 86400
ZONE = datetime.timezone(datetime.timedelta(hours=8))
FORMULA = '=1+"2"'


def now(clock):
    return datetime.datetime.now(ZONE) + datetime.timedelta(seconds=clock.shift_s)


def next_month(clock):
    """Moves to noon of its first day."""
    first = (now(clock).replace(day=1, hour=12) + datetime.timedelta(days=32)).replace(day=1)
    clock.move(int((first - now(clock)).total_seconds()))
    return f"{first:%Y-%m}"


def post(net, profile, target, body):
    status, answer = net.post(profile, target, body)
    check(status == 200, f"{target}: {status} {answer}")
    return answer


def get(net, profile, target):
    answer, error = net.questions.ask(net.profile(profile), target)
    check(answer, f"{target}: {error}")
    return answer


def settle(net, bill, hospital="hospital-a", corrects=0):
    """Settles or corrects a bill at the counter and lets the patient go. Returns the payout."""
    clerk = f"{hospital}-registrar"
    split = post(net, clerk, "/v1/counter/settle?wait_ms=30000" + (f"&bill_version={corrects}" if corrects else ""), bill)
    check(split["complete"], f"the insurer has decided: {split}")
    if split["at_counter"]:
        post(net, clerk, f"/v1/stays/{split['stay']}/leave", {})
    return split["payers"][0]["pays_fen"]


def bill_of(number, person, amount, written=None):
    bill = bundles.stay(number, person, [("surgery", amount, "A")])
    if written:
        bundles.resources(bill, "Encounter")[0]["identifier"][0]["value"] = written
    return bill


def account(net, profile, other, month):
    found = [one for one in net.cli(profile, "account", "list", "--month", month)["accounts"] if one["institution"] == net.institution(other)]
    check(len(found) == 1, f"{profile} has one account of {month} with {other}: {found}")
    return found[0]


def expect(net, profile, other, month, **members):
    net.equal_roots()
    found = account(net, profile, other, month)
    check(found | members == found, f"{profile} with {other}: {found} instead of {members}")


def confirm(net, profile, payer, month, *more, reference="BANK-1", fine=(0,)):
    return net.cli(profile, "account", "confirm", payer, "--month", month, "--reference", reference, *more, fine=fine)


def refused(net, words, *arguments, **more):
    answer = confirm(net, *arguments, fine=(1, 2, 3, 4), **more)
    check(words in answer["message"], f"{arguments}: {answer} instead of '{words}'")


def reads(net, institution):
    return net.cli(OFFICER, "audit", "log", "--kind", "reads_by_institution", "--id", institution)["count"]


def payouts_behind_the_sum(net, month):
    for profile, institution, other in ((CLERK, "hospital-a", "insurer-a"), ("hospital-a-compliance", "hospital-a", "insurer-a"),
                                        (ADJUSTER, "insurer-a", "hospital-a"), ("insurer-a-registrar", "insurer-a", "hospital-a")):
        before = reads(net, institution)
        shown = net.cli(profile, "account", "show", other, "--month", month)
        rows = [(one["bill_version"], one["payout_fen"], one["difference_fen"]) for one in shown["payouts"]]
        check(rows == [(1, 500000, 500000), (1, 200000, 200000), (2, 150000, -50000)] and shown["refused"] == 0, f"{profile}: {shown}")
        net.equal_roots()
        questions = profile == "insurer-a-registrar"  # the node's program reads, and a question names the data officer
        check(reads(net, institution) == before + 2 + questions, f"{profile}: an access to each of the two claims is recorded")

    target = f"/v1/accounts/{net.institution('insurer-a')}/{month}?limit=2"
    first = get(net, CLERK, target)
    second = get(net, CLERK, f"{target}&after={first['next']}")
    paged = {(one["claim"], one["decision"]) for one in first["payouts"] + second["payouts"]}
    check(len(paged) == 3 and second["next"] is None, f"two pages: {first} {second}")

    text = net.run(net.programs.cli, "--profile", net.profile(CLERK), "account", "show", "insurer-a", "--month", month, "--csv").stdout
    rows = list(csv.DictReader(io.StringIO(text.removeprefix("\ufeff"))))
    check([one["difference"] for one in rows] == ["5000.00", "2000.00", "-500.00"] and rows[1]["stay"] == "'" + FORMULA, f"the file: {text}")
    text = net.run(net.programs.cli, "--profile", net.profile(ADJUSTER), "account", "list").stdout
    check("6,500.00" in text and "the month runs" in text, f"the table: {text}")


def first_month(net, month):
    """Hospital A has an account of 6,500.00 with insurer A, hospital B one of 0.00 with it and one of 700.00 with insurer B."""
    settle(net, bill_of(1, ANNA, 5000.0))
    settle(net, bill_of(2, ANNA, 2000.0, FORMULA))
    settle(net, bill_of(2, ANNA, 1500.0, FORMULA), corrects=1)
    settle(net, bill_of(3, ANNA, 0.0), "hospital-b")
    settle(net, bill_of(4, BORIS, 700.0), "hospital-b")
    later = insured_stays.report(net, 5, BORIS, [("surgery", 100.0, "A")])["claims"][0]["claim"]
    network.wait_for("a payout by bank", 60, lambda: net.cli("insurer-b-adjuster", "claim", "show", later)["state"] in ("paid", "closed"))
    expect(net, CLERK, "insurer-a", month, side="hospital", sum_fen=650000, entries=3, we_receive=True, state="open", reference=None)
    expect(net, ADJUSTER, "hospital-a", month, side="insurer", sum_fen=650000, entries=3, we_receive=False)
    expect(net, ADJUSTER, "hospital-b", month, sum_fen=0, state="open")
    check(len(net.cli(CLERK, "account", "list")["accounts"]) == 1, "a payout by bank is in no account, and those of others are not listed")
    payouts_behind_the_sum(net, month)
    refused(net, "month_not_over", CLERK, "insurer-a", month)
    refused(net, "account_unknown", CLERK, "insurer-b", month)
    refused(net, "--month is such as", CLERK, "insurer-a", "2026-13")

    counted = {one["insurer"]: one for one in net.cli(OFFICER, "audit", "counter", "--month", month)["insurers"]}
    rows = [counted[net.institution(name)] for name in ("insurer-a", "insurer-b")]
    check([(one["settlements"], one["at_counter"], one["undecided"]) for one in rows] == [(3, 3, 0), (2, 1, 0)]
          and all(0 < one["median_ms"] < 60000 for one in rows), f"the bureau compares the insurers: {rows}")
    net.cli("insurer-a-compliance", "audit", "counter", fine=(3,))


def positive_and_zero(net, month):
    network.wait_for("the nodes settle a sum of 0", 60, lambda: account(net, ADJUSTER, "hospital-b", month)["state"] == "settled")
    expect(net, CLERK, "insurer-a", month, state="due", settled_ms=None)
    refused(net, "you are the payer", ADJUSTER, "hospital-a", month)
    refused(net, "account_sum_differs", CLERK, "insurer-a", month, "--amount", "6499.99", reference="BANK-0")
    refused(net, "one line", CLERK, "insurer-a", month, reference="a\nb")
    refused(net, "receiver_has_time", OFFICER, "insurer-a", month, "--with", "hospital-a", "--amount", "6500")
    confirm(net, CLERK, "insurer-a", month, "--amount", "6500.00", reference="BANK-0072")
    for profile, other in ((CLERK, "insurer-a"), (ADJUSTER, "hospital-a")):
        expect(net, profile, other, month, state="settled", reference="BANK-0072", sum_fen=650000)
    refused(net, "account_settled", CLERK, "insurer-a", month)


def silent_receiver(net, clock, month):
    def alarms():
        return [one for one in net.cli(OFFICER, "audit", "overdue")["deadlines"] if one["deadline"] == "account_settle"]

    clock.move(15 * DAY_S)
    missed = network.wait_for("the alarm", 90, alarms, every=0.5)
    sides = (net.institution("insurer-b"), net.institution("hospital-b"))
    check([(one["insurer"], one["reporter"], one["month"], one["open"]) for one in missed] == [(*sides, month, True)], f"it names the account: {missed}")
    expect(net, "hospital-b-registrar", "insurer-b", month, state="overdue")
    refused(net, "only the payer countersigns", OFFICER, "hospital-b", month, "--with", "insurer-b", "--amount", "700")
    refused(net, "compliance officer", "bureau-officer", "insurer-b", month, "--with", "hospital-b", "--amount", "700")
    refused(net, "account_sum_differs", OFFICER, "insurer-b", month, "--with", "hospital-b", "--amount", "7")
    confirm(net, OFFICER, "insurer-b", month, "--with", "hospital-b", "--amount", "700", reference="BANK-0073")
    bureau = json.loads(net.profile(OFFICER).read_text(encoding="utf-8"))["institution_name"]
    for profile, other in (("hospital-b-registrar", "insurer-b"), ("insurer-b-adjuster", "hospital-b")):
        expect(net, profile, other, month, state="settled", settled_by_name=bureau, reference="BANK-0073")
    check(not alarms()[0]["open"], "nothing is owed any more")
    events = get(net, "insurer-b-adjuster", "/v1/feed?after=0&kinds=account")["events"]
    check([(one["type"], one["month"]) for one in events] == [("account.overdue", month), ("account.settled", month)], f"the feed: {events}")


def negative(net, clock, month):
    """The hospital pays, although its node has lost the amounts."""
    local, saved = net.data("hospital-a") / "local", net.root / "local-before"
    net.kill("hospital-a")
    shutil.copytree(local, saved)
    net.start("hospital-a")
    settle(net, bill_of(1, ANNA, 4000.0), corrects=1)
    expect(net, CLERK, "insurer-a", month, sum_fen=-100000, we_receive=False)
    expect(net, ADJUSTER, "hospital-a", month, sum_fen=-100000, we_receive=True)
    net.kill("hospital-a")
    shutil.rmtree(local)
    saved.rename(local)
    next_month(clock)
    refused(net, "does not answer", ADJUSTER, "hospital-a", month)
    net.kill("bureau")  # as the regulator, it would give the amounts back
    net.start("hospital-a")
    expect(net, CLERK, "insurer-a", month, sum_fen=None, we_receive=False)
    refused(net, "cannot tell the sum", CLERK, "insurer-a", month)
    network.wait_for("the receiver refuses to countersign for the payer", 30, lambda: "only the payer countersigns" in confirm(
        net, CLERK, "insurer-a", month, "--amount", "-1000.00", fine=(1, 3, 4))["message"], every=0.5)

    target = f"/v1/accounts/{net.institution('hospital-a')}/{month}/confirm"
    body = {"reference": "BANK-0074", "request_id": "ab" * 16}
    network.wait_for("the payer is back", 30, lambda: net.post(ADJUSTER, target, body)[0] == 200, every=0.5)
    check(post(net, ADJUSTER, target, body)["repeated"], "the same request again has the first outcome")
    expect(net, CLERK, "insurer-a", month, sum_fen=-100000, state="settled", reference="BANK-0074")
    check([one["month"] for one in net.cli(CLERK, "account", "list")["accounts"]] == [month], "older settled accounts need --month")


def test(make, _options):
    net = make()
    clock = shifted_clock.install(net.programs, net.root)
    net.start()
    for person, insurer in ((ANNA, "insurer-a"), (BORIS, "insurer-b")):
        insured_stays.insure(net, person, insured_stays.publish(net, "full-indemnity", insurer), insurer)
    # So that no month ends while the first one is tested.
    month = next_month(clock) if (now(clock) + datetime.timedelta(hours=1)).month != now(clock).month else f"{now(clock):%Y-%m}"
    first_month(net, month)
    second = next_month(clock)
    positive_and_zero(net, month)
    silent_receiver(net, clock, month)
    negative(net, clock, second)


if __name__ == "__main__":
    network.main(test)
