"""The feed, the overview and the dashboard: who gets which events, waiting, clients that are stopped, and counts."""

import collections
import concurrent.futures
import csv
import json
import os
import pathlib
import random
import statistics
import subprocess
import sys
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import insured_stays
from support import network
import traffic
from support.dashboard import counted, figures
from support.network import bundles, check

STOPS = 1000
KILL_EVERY = int(os.environ.get("BAOLIAN_KILL_EVERY", 40))  # the other stops drop the rest of an answer
PAID = ["claim.filed", "claim.received", "claim.decided", "letter.waits", "claim.paid", "claim.closed"]  # a part is not covered


def get(net, target, node="bureau"):
    answer, error = net.questions.ask(net.profile(f"{node}-system"), target)
    check(answer, f"{target}: {error}")
    return answer


def events_of(net, node="bureau", query="limit=1000"):
    events, page = [], {"next": "0", "more": True}
    while page["more"]:
        page = get(net, f"/v1/feed?after={page['next']}&{query}", node)
        events += page["events"]
    return events


def follow(net, after):
    command = [net.programs.cli, "--profile", net.profile("bureau-system"), "--json", "feed", "--follow", "--after", after, "--limit", "2"]
    return subprocess.Popen(command, stdout=subprocess.PIPE)


def read_until_killed(net, after, count):
    with follow(net, after) as client:
        lines = [client.stdout.readline() for _ in range(count)]
        client.kill()
    return [json.loads(line) for line in lines]


def stop_clients(net):
    """The ids that clients got, each of which began at block 0. Events are added meanwhile."""
    chance, clients = random.Random(1), [[]]
    for stop in range(STOPS):
        after = clients[-1][-1] if clients[-1] else "0"
        ready = get(net, f"/v1/feed?after={after}&limit={chance.randint(1, 4)}")["events"]
        count = chance.randint(0, len(ready))
        taken = read_until_killed(net, after, count) if stop % KILL_EVERY == 0 else ready[:count]
        clients[-1] += [event["id"] for event in taken]
        if not ready:
            clients.append([])
    return clients


def check_events(net, events, reports):
    places = [one["id"] for one in events if one["type"] == "stay.reported"]
    check(places == ["{height}.{leaf}.0".format(**one) for one in reports], f"all stays: {places}")
    steps = [[one["type"] for one in events if one.get("claim") == claim["claim"]] for report in reports for claim in report["claims"]]
    check(steps == [PAID] * 4 + [PAID[:2] + ["claim.needs_person"]], f"the steps of each claim: {steps}")
    denied = [(one["reader"], one["custodian"], one["purpose"], one["roles"]) for one in events if one["type"] == "record.denied"]
    check(denied == [(net.institution("hospital-b"), net.institution("hospital-a"), "TREAT", ["clinician"])], f"refusals: {denied}")
    for node in network.NODES[:4]:
        own = [one for one in events if net.institution(node) in one.values()]
        check(0 < len(own) < len(events) and events_of(net, node) == own, f"{node} gets its own events, with the same ids")
    wanted = [one for one in events if one["type"].startswith(("claim.paid", "record."))]
    check(events_of(net, query="kinds=claim.paid,record&limit=3") == wanted, "the filter")


def check_overview(net, events):
    target = f"/v1/overview?from_ms={events[0]['time_ms']}"
    network.wait_for("all is counted", 30, lambda: get(net, target)["complete"])
    overview, types = get(net, target), collections.Counter(one["type"] for one in events)
    counts = [overview[step]["count"] for step in ("stays", "filed", "received", "decided", "paid")]
    check(counts == [6, 5, 5, 4, 4], f"counts: {counts}")
    check((overview["accesses"], overview["denied"]) == (types["record.read"] + types["record.received"], 1), "accesses")
    reported = {one["stay"]: one["time_ms"] for one in events if one["type"] == "stay.reported"}
    median = statistics.median_low(one["time_ms"] - reported[one["stay"]] for one in events if one["type"] == "claim.paid")
    check(abs(overview["paid"]["median_ms"] - median) <= median / 20, f"the median is {median}: {overview['paid']}")
    check(overview["recent_steps"] == [one for one in events if "stay" in one], "the newest steps")
    later = get(net, f"/v1/overview?from_ms={events[-1]['time_ms'] + 900_000}")
    check(later["paid"] == {"count": 0, "median_ms": None}, f"a later period: {later}")
    check(net.cli("insurer-b-system", "overview", "--from", time.strftime("%F", time.gmtime(time.time() - 86400)))["paid"]["count"] == 2,
          "an insurer counts its own claims")
    for profile, knows in (("insurer-b-system", False), ("bureau-compliance", True)):
        printed = net.run(net.programs.cli, "--profile", net.profile(profile), "overview").stdout
        check(("stays" in printed) == knows and "filed" in printed, f"stays only where they are known: {printed}")


def check_dashboard(net, events):
    """Traffic.discharge() says where its first six stays go. The figures: insured, stays, claims, automatic, paid, refused."""
    names = {net.institution(node): node for node in network.NODES}
    city = {"total": (5, 6, 5, 4, 4, 1), "hospital-a": (None, 3, 2, 2, 2, 0), "hospital-b": (None, 3, 3, 2, 2, 1),
            "insurer-a": (3, 3, 3, 2, 2, 0), "insurer-b": (2, 2, 2, 2, 2, 0)}
    one_paid, one_of_two = (None, 1, 1, 1, 1, None), (None, 2, 2, 1, 1, None)
    insurer = {"total": city["insurer-a"], "insurer-a": city["insurer-a"], "hospital-a": one_paid, "hospital-b": one_of_two}
    hospital = {"total": city["hospital-b"], "hospital-b": city["hospital-b"], "insurer-a": one_of_two, "insurer-b": one_paid}
    for node, query, wanted in (("insurer-a", "", insurer), ("bureau", f"?insurer={net.institution('insurer-a')}", insurer),
                                ("hospital-b", "", hospital), ("bureau", "", city)):
        answer = counted(net, f"{node}-system", query)
        found = {names.get(row["institution"], "total"): figures(row) for row in [answer["total"], *answer["hospitals"], *answer["insurers"]]}
        check(found == wanted, f"the dashboard of {node}{query}: {found}")
    filed = {one["claim"]: one["time_ms"] for one in events if one["type"] == "claim.filed"}
    mean = sum(one["time_ms"] - filed[one["claim"]] for one in events if one["type"] == "claim.paid") // 4
    check(figures(answer["total"], "mean_payment_ms overdue") == (mean, 0), f"the mean is {mean}: {answer['total']}")


def check_dashboard_command(net):
    def text(*options):
        return net.run(net.programs.cli, "--profile", net.profile("bureau-system"), "dashboard", *options).stdout

    check(all(part in text() for part in ("80.0%", "not published yet")), "the table for people")
    total = next(csv.DictReader(text("--csv", "--insurer", "insurer-b").splitlines()))
    check(figures(total, "claims published payouts_note") == ("2", "", "payouts not published yet"), f"no 0 in the CSV: {total}")
    for node, query, words in (("insurer-a", f"insurer={net.institution('insurer-b')}", "only a bureau"),
                               ("hospital-a", f"hospital={net.institution('hospital-b')}", "only a bureau"),
                               ("bureau", f"insurer={net.institution('hospital-a')}", "no insurer"), ("bureau", "from=2026-13", "'from'"),
                               ("bureau", "from=2020-02&to=2020-01", "after"), ("bureau", "from=2020-01&to=2023-01", "36 months")):
        _, error = net.questions.ask(net.profile(f"{node}-system"), f"/v1/dashboard?{query}")
        check(error and words in error, f"{node}, {query}: {error}")


def check_waiting(net, pool):
    began = time.monotonic()
    quiet = get(net, "/v1/feed?wait_ms=300&kinds=consent")
    check(quiet["events"] == [] and time.monotonic() - began >= 0.3, f"without an event the answer waits: {quiet}")
    # More than the API has threads for questions, and one more than a member may have.
    waiting = [pool.submit(get, net, f"/v1/feed?wait_ms=25000&kinds=consent&after={quiet['next']}") for _ in range(33)]
    ended, waiting = concurrent.futures.wait(waiting, 20, concurrent.futures.FIRST_COMPLETED)
    check([one.result()["events"] for one in ended] == [[]], "the oldest request makes room")
    check(net.cli("bureau-system", "whoami")["roles"] == ["system_admin"], "other questions are answered meanwhile")
    consent = net.cli("bureau-officer", "consent", "give", "--person", traffic.made_up_person(1), "--grantee",
                      net.institution("hospital-a"), "--purpose", "TREAT", "--form", "form-1")["consent"]
    check(all(one.result(10)["events"][0]["consent"] == consent for one in waiting), "an event ends the waiting")


def check_other_types(net):
    def newest(kind, count=1):
        return network.wait_for(kind, 30, lambda: events_of(net, "insurer-a", f"kinds={kind}")[count - 1:])[0]

    person, product = traffic.made_up_person(2), insured_stays.publish(net, "tyynb-demo-2026")
    consent = bundles.enrol(net.cli, net.root, "insurer-a", net.institution("insurer-a"), product, [person])["consents"][0]
    insured_stays.report(net, 1, person, [("进口耗材", 9150.0, None)])
    first = newest("claim.needs_paper")
    insured_stays.report(net, 1, person, [("进口耗材", 9250.0, None)], corrects=True)
    second = newest("claim.needs_paper", 2)["claim"]
    check((newest("stay.corrected")["stay"], second) == (first["stay"], first["claim"]), "a correction keeps the claim")
    net.cli("bureau-officer", "claim", "withdraw", second, "--reference", "W-1")
    net.cli("bureau-officer", "consent", "revoke", consent, "--form", "form-2")
    check((newest("claim.withdrawn")["claim"], newest("consent.revoked")["consent"]) == (second, consent), "the person's steps")
    net.cli("hospital-a-security", "gov", "propose", "--reason", "a test", "--rename", f"{net.institution('insurer-b')}=四明保险")
    proposal = newest("proposal.opened")["proposal"]
    net.equal_roots()
    for node in network.NODES[1:3]:
        net.cli(f"{node}-security", "gov", "approve", proposal)
    check(newest("proposal.applied")["proposal"] == proposal, "a vote")


def check_refusals(net):
    for query in ("feed?after=1.2", "feed?after=x", "feed?after=1.2.3.4", "feed?after=-1", "feed?kinds=claim.payd", "feed?kinds=claim,",
                  "feed?wait_ms=25001", "feed?limit=0", "overview?from_ms=5"):
        _, error = net.questions.ask(net.profile("bureau-system"), f"/v1/{query}")
        check(error and query.split("?")[1].split("=")[0] in error, f"{query}: {error}")
    ahead = get(net, "/v1/feed?after=999999.0.0")
    check("beyond block" in ahead.pop("note"), "a place beyond the chain gets a hint")
    check(ahead == {"events": [], "next": "999999.0.0", "more": False}, f"a node that is behind keeps the client's place: {ahead}")


def test(make, _):
    net = make()
    net.start()
    net.cli("bureau-officer", "catalog", "publish", bundles.EXAMPLES / "catalog" / "icd10-clinical-to-insurance.json")
    stays = traffic.Traffic(lambda *command: net.cli(*command, fine=(0, 3)), net.institution, net.root)
    reports = [stays.discharge()]
    get(net, "/v1/overview")  # the next one must count on from here
    with concurrent.futures.ThreadPoolExecutor(33) as pool:
        stopped = pool.submit(stop_clients, net)
        reports += [stays.discharge() for _ in range(5)]
        network.wait_for("all claims rest", 60, lambda: len(events_of(net, query="kinds=claim.closed,claim.needs_person")) == 5)
        clients = stopped.result()
        net.equal_roots()
        events = events_of(net)
        ids = [one["id"] for one in events]
        check(sum(map(len, clients)) > STOPS / 2 and all(got == ids[:len(got)] for got in clients), "stopped clients miss no event")
        check_events(net, events, reports)
        check_overview(net, events)
        check_dashboard(net, events)
        check_dashboard_command(net)
        check_waiting(net, pool)
    check_refusals(net)
    with follow(net, events[-2]["id"]) as client:
        try:
            client.stdout.readline()
            net.kill("bureau")
            net.start("bureau")
            network.wait_for("the same events after a crash", 30, lambda: events_of(net)[:len(events)] == events)
            check_overview(net, events)
            check_dashboard(net, events)
            check_other_types(net)
            total = counted(net, "bureau-system")["total"]
            check(figures(total, "stays claims") == (7, 5), f"a corrected stay counts once, a withdrawn claim not at all: {total}")
            check("id" in json.loads(client.stdout.readline()), "a client follows the feed through a restart")
        finally:
            client.kill()


network.main(test)
