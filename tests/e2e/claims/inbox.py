"""The inbox on real nodes: the same bill stands after any order, repetition and crash, and an honest hospital has hardly any task."""

import itertools
import json
import pathlib
import random
import signal
import subprocess
import sys
import time
from concurrent.futures import ThreadPoolExecutor

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from claims.bill_gate import CLERK, REPORT, SETTLE, ask, codes, listed, new_person, passes, replacing, states, stay, stays_of, totals, updated, waiting
from insurance import policy_import
from support import evaluators, network
from support.network import bundles, check
from support.questions import Questions

TODAY = {"first": (0, "00:01"), "last": (0, "00:02")}


def work_of_a_release(net):
    """The hospital's node runs the last release, and is upgraded with a draft, a queued file and a refused bill."""
    persons, away = [new_person() for _ in range(6)], ("hospital-b", "insurer-b")
    first, second = stay(persons[0], "OLD0", {"5101": 900}), replacing(stay(persons[0], "OLD0", {"5102": 800}), "5101")
    for bundle in (first, second, stay(persons[1], "OLD1", {"5111": 300}, last=(18, "10:00"), interim=True), updated(stay(persons[2], "OLD2", {"5121": 900}), 2),
                   stay(persons[3], "OLD3", {"5131": 900}, cancelled=True), stay(persons[0], "COPY", {"5103": 790})):
        ask(net, REPORT, bundle)
    draft = ask(net, "/v1/drafts", stay(persons[4], "OLD4", {"5141": 400}))["id"]
    queued, before = stay(persons[5], "OLD5", {"5151": 500}), listed(net)
    evaluators.stop(net, "hospital-a", *away)
    net.start("hospital-a")
    network.wait_for("no quorum", 60, lambda: any("no quorum" in text for text in net.status("hospital-a")["warnings"]))
    check("keeps the file" in net.post(CLERK, REPORT + "?paid=50000", queued)[1]["message"], "the file is queued")
    net.kill("hospital-a")
    net.own_programs.clear()
    net.start("hospital-a", *away)
    network.wait_for("the queued file is reported", 90, lambda: ("OLD5", "reported") in states(net))
    check(net.cli(CLERK, "counter", "show", "OLD5")["paid_fen"] == 500_00, "with its receipt")
    check(before and listed(net) == before and net.cli(CLERK, "task", "list", "--kind", "check_bill")["tasks"], f"{before} is a task: {listed(net)}")
    net.cli(CLERK, "stay", "rejected", "--close", "OLD0")
    check(waiting(net, "OLD4") == [400] and ask(net, f"{SETTLE}?draft_id={draft}", {})["total"] == 400_00, "the draft keeps its id")
    for bundle in first, stay(persons[3], "OLD3", {"5131": 900}):
        check(codes(ask(net, REPORT, bundle)["discharges"][0]) == ["earlier_version"], "a cancelled invoice stays cancelled")
    check(passes(net, second)["repeated"], "the reported version stands")
    for bundle in stay(persons[1], "OLD1", {"5111": 300, "5112": 70}), updated(stay(persons[2], "OLD2", {"5121": 850}), 1):
        check(passes(net, bundle)["corrected"], "its invoices and its time still count")
    check(not listed(net), listed(net))


def example_files(net):
    def of_today(name):
        return json.loads(net.run("sh", bundles.EXAMPLES / "today.sh", bundles.EXAMPLES / "discharges" / f"{name}.json").stdout)

    first, corrected = of_today("counter_bill"), of_today("counter_corrected")
    net.enrol([ask(net, REPORT + "/check", first)["bills"][0]["person"]], product=net.publish(bundles.product("counter-city")))
    for bundle in first, corrected:
        split = ask(net, SETTLE + "?wait_ms=30000", bundle)
    status, refusal = net.post(CLERK, SETTLE, first)
    check((status, codes(refusal), "task" in refusal) == (409, ["earlier_version"], False) and "93,000.00" in refusal["message"], refusal)
    shown = net.cli(CLERK, "counter", "show", split["stay"])
    check((shown["bill_version"], shown["payers"][0]["pays_fen"]) == (2, 16_400_00) and not listed(net), shown)
    check(ask(net, SETTLE, of_today("counter_reversed"))["reversed"], "no example file needs a confirmation")


def cancelled_second_invoice(net):
    for serial, order in enumerate(itertools.permutations(range(3))):
        person, number, first, second = new_person(), f"AB{serial}", f"31{serial}", f"32{serial}"
        versions = [stay(person, number, invoices) for invoices in ({first: 500}, {first: 500, second: 70}, {first: 500, second: 70})]
        bundles.resources(versions[2], "Claim")[1]["status"] = "cancelled"
        for place in order:
            ask(net, REPORT, versions[place])
        check(totals(net, number) == [500] and not listed(net), f"{order}: {totals(net, number)} {listed(net)}")


def crashes(net):
    """Two of the four validators are silent, so the hospital's node can be killed between two steps."""
    def signal_to(which, *names):
        for name in names:
            net.processes[name].send_signal(which)

    product, away = net.publish(bundles.product("full-indemnity")), ("hospital-b", "insurer-b")
    for serial, step in enumerate(("store", "submission", "certificate")):
        person, number = new_person(), f"KILL{serial}"
        net.enrol([person], product=product)
        bundle = stay(person, number, {f"41{serial}": 900}, **TODAY)
        ask(net, REPORT + "/check", bundle)  # the node has the pseudonyms then
        signal_to(signal.SIGSTOP, *away)
        call = net.begin_post(CLERK, REPORT + "?paid=90000", bundle)
        network.wait_for("the message is stored", 30, lambda: (number, "waiting") in states(net), every=0.02)
        if step != "store":
            time.sleep(1.5)
        if step == "certificate":
            signal_to(signal.SIGSTOP, "hospital-a")
            signal_to(signal.SIGCONT, *away)
            time.sleep(3)
        net.kill("hospital-a")
        call.communicate()
        signal_to(signal.SIGCONT, *away)
        net.start("hospital-a")
        network.wait_for("the report", 90, lambda: (number, "reported") in states(net))
        claim, = passes(net, bundle, "?paid=90000")["claims"]
        payments = network.wait_for("the payment", 60, lambda: [one for one in net.cli("insurer-a-adjuster", "payment", "list")["payments"]
                                                                if one["claim"] == claim["claim"]])
        split = net.cli(CLERK, "counter", "show", number)
        check((split["bill_version"], split["paid_fen"], len(payments)) == (1, 900_00, 1), f"after the {step}: {split} {payments}")


def honest_messages(serial, chance):
    """The files of one stay as the guide for integrators has them, each with what the patient has paid in all."""
    person = policy_import.number(f"{1971 + serial // 500}0101", 1 + serial % 500)
    number, yuan = f"H{serial}", chance.randrange(500, 9000)
    invoices, out = {}, []
    if chance.random() < 0.15:
        invoices[f"7{serial:05}1"] = 300
        out.append(stay(person, number, invoices, last=(18, "10:00"), interim=True))
    invoices[last := f"7{serial:05}2"] = yuan
    out.append(updated(stay(person, number, invoices), 3))
    kind = chance.random()
    if kind < 0.1:
        out.append(updated(stay(person, number, invoices | {last: yuan - 100}), 2))
    elif kind < 0.2:
        del invoices[last]
        out.append(replacing(stay(person, number, invoices | {f"7{serial:05}3": yuan + 100}), last))
    elif kind < 0.23:
        out.append(stay(person, number, invoices, cancelled=True))
    messages = [(one, sum(round(100 * claim["total"]["value"]) for claim in bundles.resources(one, "Claim") if claim["status"] == "active"))
                for one in out]
    return messages + [chance.choice(messages) for _ in range(chance.random() < 0.3)]


def honest_hospital(net, stays):
    chance, questions = random.Random(112), Questions(net.programs.load, 70_000)
    histories = [honest_messages(serial, chance) for serial in range(stays)]

    def send(messages):
        for bundle, paid in messages:
            answer, error = questions.ask(net.profile(CLERK), f"{REPORT}?paid={paid}", bundle)
            check(error is None and codes(answer["discharges"][0]) in ([], ["earlier_version"]), f"{error} {answer}")

    with ThreadPoolExecutor(8) as pool:
        list(pool.map(send, histories))
    questions.close()
    check(stays_of(net, f"H{stays - 1}"), "the last stay is reported")
    tasks = [one for one in net.cli(CLERK, "task", "list", "--limit", 1000)["tasks"] if one["label"].startswith("H")]
    print(f"{stays} stays in {sum(map(len, histories))} messages leave {len(tasks)} tasks")
    check(len(tasks) <= stays * 5 // 1000, tasks[:10])


def test(make_network, options):
    net = make_network()
    archive = pathlib.Path(options.data) / "release-dbe27630" / "programs.tar.zst"
    if network.old_programs_run(archive):
        subprocess.run(["tar", "--zstd", "-xmf", archive, "-C", net.root], check=True)
        net.own_programs["hospital-a"] = next(net.root.rglob("baoliand"))
    net.start()
    for story in (*([work_of_a_release] if net.own_programs else []), example_files, cancelled_second_invoice, crashes):
        story(net)
        print(f"{story.__name__}: ok", flush=True)
    honest_hospital(net, options.stays)


network.main(test, stays=1000)
