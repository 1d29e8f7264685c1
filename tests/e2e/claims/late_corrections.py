"""Bills that the hospital corrects after the decision: no version of them is paid a second time, and their letters stay
held at an insurer whose node missed the correction and caught up by a snapshot."""

import concurrent.futures
import itertools
import json
import pathlib
import sys
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import insured_stays
from consortium import join
from support import network
from support.network import bundles

PERSON, OTHER, MISTAKEN = "999999198504040046", "999999198806150011", "999999199005050058"
INSURER, ADJUSTER, REGISTRAR = "insurer-a", "insurer-a-adjuster", "hospital-a-registrar"
SNAPSHOT_HEIGHTS = 8


def stay(number, invoice, amount=1000.0, person=PERSON, has_code=True, copy_of=None):
    bundle = bundles.at_time_of(copy_of or number, bundles.stay(number, person, [("surgery", amount, "A", f"S{copy_of or number}")]))
    claim = bundles.resources(bundle, "Claim")[0]
    claim["identifier"][1]["value"] = invoice
    claim["identifier"] = claim["identifier"][0 if has_code else 1:]
    return bundle


def report_file(net, name, bundle):
    path = net.root / f"{name}.json"
    path.write_text(json.dumps(bundle, ensure_ascii=False), encoding="utf-8")
    return net.cli(REGISTRAR, "discharge", path, fine=(0, 3))["discharges"]


def report(net, number, invoice, **differences):
    return report_file(net, number, stay(number, invoice, **differences))[0]


def paid_claim(net, number, invoice):
    claim = report(net, number, invoice)["claims"][0]["claim"]
    network.wait_for("it is paid", 30, lambda: net.cli(ADJUSTER, "claim", "show", claim)["state"] == "closed")
    return claim


def check_refused(answer, code):
    network.check((answer["outcome"], answer["code"]) == ("rejected", code), f"refused with {code}: {answer}")


def cases(net):
    return {one["claim"] for one in net.cli(ADJUSTER, "claim", "cases")["cases"]}


def is_held(net, claim):
    return next(one["held"] for one in net.cli(ADJUSTER, "letter", "list")["letters"] if one["claim"] == claim)


def late_version_under_another_number(net):
    paid_claim(net, 1, "3001")
    check_refused(report(net, 1, "3002"), "payable_already_decided")
    check_refused(report(net, 2, "3002", copy_of=1), "encounter_already_reported")
    paid_claim(net, 3, "8001")
    check_refused(report(net, 3, "8001", amount=1200.0), "payable_already_decided")
    check_refused(report(net, 4, "8001", amount=1200.0, has_code=False, copy_of=3), "encounter_already_reported")


def late_version_with_another_invoice(net):
    """It shares nothing but the number with the paid bill, and person and days with the refused version."""
    paid_claim(net, 5, "5001")
    check_refused(report(net, 5, "5001", person=OTHER), "payable_already_decided")
    check_refused(report(net, 5, "5002", amount=900.0, person=OTHER), "payable_already_decided")
    check_refused(report(net, 7, "5001", person=OTHER, has_code=False, copy_of=5), "encounter_already_reported")


def copy_before_its_original_in_a_file(net):
    paid_claim(net, 8, "8101")
    copy, late = stay(9, "8102", amount=1100.0, copy_of=8), stay(8, "8102", amount=1100.0)
    late = json.loads(json.dumps(late).replace("urn:uuid:0000", "urn:uuid:0001").replace("published-case", "late"))
    answers = report_file(net, "both", copy | {"entry": copy["entry"] + late["entry"]})
    check_refused(answers[0], "encounter_already_reported")
    check_refused(answers[1], "payable_already_decided")


def decided_while_the_correction_is_on_its_way(net):
    """Whichever comes first, the corrected bill is the stay's only other version."""
    for number in range(40, 52, 2):
        report(net, number, f"90{number}")
        time.sleep((number - 40) / 200)  # 0 to 50 ms, so that some correction meets the decision
        report(net, number, f"90{number}", person=OTHER)
        check_refused(report(net, number + 1, f"90{number}", person=OTHER, has_code=False, copy_of=number), "encounter_already_reported")


def copies_at_the_same_moment(net):
    """Neither the number of the stay nor the invoice's code shows the chain that they are one bill."""
    with concurrent.futures.ThreadPoolExecutor() as pool:
        for number in range(20, 30, 2):
            calls = [pool.submit(report, net, number + i, f"70{number}", has_code=i == 0, copy_of=number) for i in (0, 1)]
            outcomes = sorted(call.result()["outcome"] for call in calls)
            network.check(outcomes == ["filed", "rejected"], f"one of them counts: {outcomes}")


def correction_inside_a_snapshot(net):
    claim = paid_claim(net, 6, "6001")
    network.check(not is_held(net, claim), "an ordinary letter is not held")
    report(net, 6, "6001", amount=1100.0)
    network.wait_for("the insurer has a case", 30, lambda: claim in cases(net))
    network.check(is_held(net, claim), "the list shows that the letter is held")
    net.cli(ADJUSTER, "claim", "close-case", claim, "--same-person", "--reason", "the hospital confirms it")
    network.check(not is_held(net, claim), "the letter is free")

    net.kill(INSURER)
    check_refused(report(net, 6, "6001", person=OTHER), "payable_already_decided")
    corrected_at = net.status("hospital-a")["certified_height"]
    numbers = itertools.count(100)

    def others_have_newer_snapshot():
        """A busy node skips snapshots, so more blocks may be needed."""
        number = next(numbers)
        report(net, number, str(number), person="999999197003030038")
        return all(join.has_snapshot(net, name, above=corrected_at) for name in net.processes)

    network.wait_for("the others have a snapshot after the correction", 240, others_have_newer_snapshot)
    net.start(INSURER, options=["--join"])
    network.check(join.wait_joined(net, INSURER, 60)["base_height"] > corrected_at, "the correction lies below the snapshot")
    join.reach_tip(net, INSURER)
    network.wait_for("the case is open again", 30, lambda: claim in cases(net))
    network.check(is_held(net, claim), "the letter is held again")


def correction_taken_back(net):
    """The stay waits for the second insurer meanwhile, and the same correction counts again afterwards."""
    person = "999999197003030038"
    net.enrol([person], product=insured_stays.publish(net, "full-indemnity"))
    net.cli("insurer-b-adjuster", "policy", "enrol", "--product", insured_stays.publish(net, "full-indemnity", "insurer-b"),
            *bundles.cover(), "--person", person)
    claim = report(net, 800, "L-800", person=person)["claims"][0]["claim"]
    network.wait_for("it is paid", 30, lambda: net.cli(ADJUSTER, "claim", "show", claim)["state"] in ("paid", "closed"))
    check_refused(report(net, 800, "L-800", person=OTHER), "payable_already_decided")
    time.sleep(11)  # the hospital's node looks at waiting stays every ten seconds
    report(net, 800, "L-800", person=person)
    net.cli("bureau-officer", "consent", "give", "--person", person, "--grantee", net.institution("insurer-b"),
            "--purpose", "HPAYMT", "--class", "bill", "--form", "2026-0121")
    network.wait_for("the second insurer has a claim", 30, lambda: net.cli("insurer-b-adjuster", "claim", "list")["claims"])
    net.cli(ADJUSTER, "claim", "close-case", claim, "--reason", "hospital asked", "--same-person")
    check_refused(report(net, 800, "L-800", person=OTHER), "payable_already_decided")
    network.wait_for("the case is open again", 30, lambda: claim in cases(net))


def correction_that_the_hospital_lost(net, policy):
    """The chain still shows that there was one. So the hospital's list names the gap, and it withholds the bill. Of a
    correction before the decision the chain also shows the person."""
    net.cli(ADJUSTER, "policy", "manual-review", policy, "--reason", "抽查")
    early = report(net, 901, "L-901", amount=700.0, person=MISTAKEN)
    network.wait_for("an adjuster has it", 30, lambda: early["claims"][0]["claim"] in cases(net))
    first = report(net, 900, "L-900")
    network.wait_for("it is paid", 30, lambda: net.cli(ADJUSTER, "claim", "show", first["claims"][0]["claim"])["state"] in ("paid", "closed"))
    net.cli("bureau-officer", "consent", "give", "--person", PERSON, "--grantee", net.institution("hospital-b"),
            "--purpose", "TREAT", "--class", "bill", "--form", "2026-0120")
    config = net.directory / "nodes" / "hospital-a" / "node.toml"
    backup = json.loads(net.run(net.programs.cli, "--json", "backup", "--config", config, "--to", net.root / "backups").stdout)["backup"]
    check_refused(report(net, 900, "L-900", person=OTHER), "payable_already_decided")
    network.check(report(net, 901, "L-901", amount=700.0, person=OTHER)["corrected"], "the report is replaced")
    net.kill("hospital-a")
    (net.data("hospital-a") / "local").rename(net.root / "lost")
    net.run(net.programs.cli, "restore", backup, "--missing", "--config", config)
    net.start("hospital-a")
    listed = net.cli(REGISTRAR, "audit", "person", "--number", OTHER)
    network.check(net.institution("hospital-a") in json.dumps(listed["left_out"]), f"the hospital names itself: {listed['left_out']}")
    network.check(early["record"] in {row["record"] for row in listed["accesses"]}, "the replaced bill is in the right person's list")
    answer = net.cli("hospital-b-doctor", "record", "request", first["record"], fine=None, timeout=90)
    network.check("has not delivered" in answer.get("message", ""), f"the bill is withheld: {answer}")


def test(make, _):
    net = make()
    for name in network.NODES:
        net.configure(name, snapshot_heights=SNAPSHOT_HEIGHTS, snapshot_gap_s=0)
    net.start()
    terms = bundles.product("full-indemnity")
    terms["groups"][0]["tiers"][0]["ratio"] = "0.8"  # a letter is owed for what is not paid
    product = net.publish(terms)
    policy = net.enrol([MISTAKEN, PERSON, OTHER], product=product)[0]
    late_version_under_another_number(net)
    late_version_with_another_invoice(net)
    copy_before_its_original_in_a_file(net)
    decided_while_the_correction_is_on_its_way(net)
    copies_at_the_same_moment(net)
    correction_taken_back(net)
    correction_inside_a_snapshot(net)
    correction_that_the_hospital_lost(net, policy)
    net.equal_roots()
    print("late versions of a bill are not paid, and their letters stay held after a snapshot")


network.main(test)
