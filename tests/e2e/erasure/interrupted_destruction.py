"""A destruction ends with no files and the receipt: after kill -9 at each step, and at a holder whose snapshot skips the erasure."""

import json
import os
import pathlib
import shutil
import signal
import subprocess
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from consortium import join
from support import adapters, evaluators, insured_stays, network, shifted_clock
from support.network import bundles, check, wait_for
from traffic import made_up_person

INSURED, UNINSURED, OTHER = (made_up_person(9_200_000 + number) for number in range(3))
CUSTODIAN, HOLDER = "hospital-b", "insurer-a"
CLERK, ADJUSTER, OFFICER = f"{CUSTODIAN}-registrar", f"{HOLDER}-adjuster", "bureau-officer"
FILE_POINTS = ("erased.before", "erased.written", "sealed.removed", "key.removed")
DAY_S = 86400
WAIT_S = 90


def files(net, node):
    return {file.name for file in net.data(node).glob("vault/records/*") if ".erased" not in file.name}


def rows(net, asker, person):
    return net.cli(asker, "audit", "erasure", "--person", person)["records"]


def ask_for_erasure(net, asker, person):
    net.cli(asker, "record", "erase", "--person", person, "--form", "E-1")
    wait_for("the notice", WAIT_S, lambda: all(row["reason"] != "notice" for row in rows(net, asker, person)))


def has_receipt(net, node, record):
    steps = net.cli("bureau-auditor", "audit", "record", record)["erasures"]
    return any((one["step"], one["institution"]) == ("destroyed", net.institution(node)) for one in steps)


def destroy_with_crashes(net, node, record, staying, *options):
    """Starts the node with crash_points.cpp, and again after each crash, until the chain has its receipt."""
    points = net.root / f"{node}-crashes"
    points.mkdir()
    library = shutil.copy(pathlib.Path(net.programs.load).resolve().parent / "libbaolian-crash-points.so", net.root / f"{node}.so")
    environment = os.environ | {"LD_PRELOAD": f"{os.environ['LD_PRELOAD']} {library}", "BAOLIAN_CRASH_POINTS": str(points)}
    versions = {name.rpartition(".")[0] for name in files(net, node) - staying}
    check(f"{record}.1" in versions, f"{node} has the record: {versions}")
    while not has_receipt(net, node, record):
        # Not net.start(): the node can crash before it answers.
        with open(net.root / f"{node}.out", "ab") as out:
            net.processes[node] = subprocess.Popen([net.programs.node, "--config", net.data(node).parent / "node.toml", *options],
                                                   stdout=out, stderr=out, env=environment)
        options = ()
        wait_for(f"a crash or the receipt of {node} after {os.listdir(points)}", WAIT_S,
                 lambda: net.processes[node].poll() is not None or (files(net, node) == staying and has_receipt(net, node, record)))
        check(net.processes[node].poll() in (None, -signal.SIGKILL), f"{node} ended by itself")
    check(files(net, node) == staying, f"{node} has answered `destroyed`, and has {files(net, node)}")
    reached = set(os.listdir(points))
    # `committed` is not demanded: another thread can sync the rows together with its own.
    missed = {f"{version}.{point}" for version in versions for point in FILE_POINTS} - reached
    check(not missed, f"{node} did not crash at {missed}")
    print(f"{node}: destroyed after {len(reached)} crashes, {sum('committed' in one for one in reached)} of them after a commit", flush=True)
    net.kill(node)
    net.start(node)


def custodian_crashes(net, clock):
    """The bill has no claim, so only the bill itself names its source document."""
    insured_stays.report(net, 2, OTHER, [("drug", 90.0, "A")], hospital=CUSTODIAN)
    staying = files(net, CUSTODIAN)
    bill = insured_stays.report(net, 3, UNINSURED, [("drug", 100.0, "A")], hospital=CUSTODIAN)["record"]
    check(len(files(net, CUSTODIAN) - staying) == 4, "the bill and its source document have two files each")
    ask_for_erasure(net, CLERK, UNINSURED)
    net.kill(CUSTODIAN)
    clock.move(4 * DAY_S, pause=0)
    destroy_with_crashes(net, CUSTODIAN, bill, staying)


def holder_skips_the_erasure(net, clock, stay):
    def letter():
        return json.dumps(net.cli(ADJUSTER, "letter", "deliver", stay["claims"][0]["claim"]), ensure_ascii=False)

    def others_have_newer_snapshot():
        net.cli("insurer-b-adjuster", "product", "register", *bundles.cover())
        return all(join.has_snapshot(net, node, above=height) for node in net.processes)

    check("4,201.00" in letter(), "the letter has the bill's figures")
    ask_for_erasure(net, OFFICER, INSURED)
    net.kill(HOLDER)
    clock.move(4 * DAY_S, pause=0)
    wait_for("the hospital's receipt", WAIT_S, lambda: has_receipt(net, "hospital-a", stay["record"]), every=0.5)
    height = net.status("bureau")["certified_height"]
    wait_for("the others have a snapshot after the erasure", WAIT_S, others_have_newer_snapshot)
    destroy_with_crashes(net, HOLDER, stay["record"], set(), "--join")
    check(net.status(HOLDER)["base_height"] > height, "the erasure lies below the snapshot")
    text = letter()
    check("销毁" in text and "账单合计" not in text, f"the letter went with the bill: {text}")


def test(make, options):
    net = make(parameters=[f"filing_lapse_ms={DAY_S * 1000}"])
    adapters.send_notices(net)
    clock = shifted_clock.install(options, net.root)
    for node in network.NODES:
        net.configure(node, keep_own_days=0, keep_claim_days=0, snapshot_heights=8, snapshot_gap_s=0)
    net.start()
    net.enrol([INSURED], product=insured_stays.publish(net, "full-indemnity"))
    stay = insured_stays.report(net, 1, INSURED, [("surgery", 4201.0, "A")])
    evaluators.wait_until_paid(net, stay)
    custodian_crashes(net, clock)
    holder_skips_the_erasure(net, clock, stay)
    net.stop()
    for node in (CUSTODIAN, HOLDER):
        join.check_whole(net, node)
        net.run(options.cli, "backup", "--config", net.data(node).parent / "node.toml", "--to", net.root / f"{node}-backups")


network.main(test)
