"""A bill is paid once, also if its copy comes while the stay is not on the chain: because the stay is void, or because
its report is on its way."""

import json
import pathlib
import signal
import subprocess
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import network
from support.network import bundles

PERSON, OTHER = "999999198504040046", "999999198806150011"
INSURER, HOSPITAL, REGISTRAR = "insurer-a", "hospital-a", "hospital-a-registrar"
COPY, TAKEN = "encounter_already_reported", "invoice_already_reported"


def bill(net, number, invoice, amount, person=PERSON, has_code=True, hour=0):
    bundle = bundles.at_time_of(0, bundles.stay(number, person, [("surgery", amount, "A")]))
    claim = bundles.resources(bundle, "Claim")[0]
    claim["identifier"][1]["value"] = invoice
    claim["identifier"] = claim["identifier"][0 if has_code else 1:]
    path = net.root / f"{number}.json"
    path.write_text(json.dumps(bundle, ensure_ascii=False).replace("T00:00:0", f"T{hour:02}:00:0"), encoding="utf-8")
    return path


def expect(net, result, *stay, **differences):
    answer = net.cli(REGISTRAR, "discharge", bill(net, *stay, **differences), fine=(0, 3))["discharges"][0]
    network.check(result in (answer["outcome"], answer["code"]), f"{stay} {differences}: {result}, not {answer}")
    return answer


def void_stays(net):
    """Requires: the insurer's node is down, so no decision prevents a correction."""
    expect(net, "filed", 1, "100", 50.0, person=OTHER)
    expect(net, "filed", 2, "200", 5000.0)
    expect(net, "filed", 2, "201", 500.0)
    expect(net, TAKEN, 2, "100", 500.0)
    expect(net, COPY, 3, "200", 5000.0)
    expect(net, COPY, 3, "201", 500.0)
    expect(net, "filed", 2, "201", 500.0)

    expect(net, "filed", 5, "500", 700.0, has_code=False)
    expect(net, COPY, 5, "201", 500.0, has_code=False)
    expect(net, "filed", 5, "500", 700.0, person=OTHER, has_code=False)
    expect(net, COPY, 7, "500", 700.0, has_code=False)

    # A correction under a wrong number is refused, and is then free for its own stay.
    expect(net, TAKEN, 9, "100", 60.0, person=OTHER)
    expect(net, "filed", 1, "100", 60.0, person=OTHER)

    # A readmission under the number of a void stay is a stay of its own.
    expect(net, "filed", 20, "2000", 5000.0, hour=1)
    expect(net, TAKEN, 20, "100", 5000.0, hour=1)
    expect(net, "filed", 20, "2001", 700.0, hour=9)
    network.check(not expect(net, "filed", 20, "2000", 5000.0, hour=1)["corrected"], "the readmission is not replaced")
    network.check(expect(net, "filed", 20, "2001", 700.0, hour=9)["repeated"], "and is still valid")

    # A stay that got another person and another bill leaves its first bill to the first person, also when it is void.
    expect(net, "filed", 30, "3000", 400.0)
    expect(net, "filed", 30, "3000", 400.0, person=OTHER)
    expect(net, "filed", 30, "3001", 410.0, person=OTHER)
    expect(net, TAKEN, 30, "100", 410.0, person=OTHER)
    expect(net, "filed", 31, "3000", 400.0)


def send_without_answer(net, *stay, **differences):
    """Returns the running command when the node has sent the report or kept the file."""
    outbox = net.data(HOSPITAL) / "outbox.log"
    before = outbox.stat().st_size
    call = subprocess.Popen([net.programs.cli, "--profile", net.profile(REGISTRAR), "discharge", bill(net, *stay, **differences)],
                            stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
    network.wait_for("the report is on its way", 30, lambda: outbox.stat().st_size > before or call.poll() is not None)
    return call


def result_after_outage(net, number):
    def result():
        return net.cli(REGISTRAR, "discharge", net.root / f"{number}.json", fine=None).get("discharges")
    return network.wait_for("the network answers again", 90, result)[0]


def restart_hospital(net, call):
    call.kill()
    call.wait()
    net.kill(HOSPITAL)
    net.start(HOSPITAL)


def restart_before_the_block(net):
    """The node sends the report again after its restart, and no call waits for it."""
    net.equal_roots()
    paused = [net.processes[name] for name in ("hospital-b", "insurer-b")]
    try:
        for process in paused:
            process.send_signal(signal.SIGSTOP)
        restart_hospital(net, send_without_answer(net, 11, "1100", 1000.0))
        calls = [send_without_answer(net, 12, "1100", 1000.0, has_code=False), send_without_answer(net, 13, "01100", 900.0)]
    finally:
        for process in paused:
            process.send_signal(signal.SIGCONT)
    for call in calls:
        call.wait(120)
    found = [result_after_outage(net, number) for number in (11, 12, 13)]
    network.check([one["outcome"] for one in found] == ["filed", "rejected", "rejected"], f"the invoice counts once: {found}")


def restart_before_the_block_of_a_correction(net):
    """The chain still has the invoice when the copy comes. Requires: the insurer's node is down."""
    expect(net, "filed", 40, "4000", 5000.0)
    paused = net.processes["insurer-b"]
    try:
        paused.send_signal(signal.SIGSTOP)
        restart_hospital(net, send_without_answer(net, 40, "4001", 500.0))
        call = send_without_answer(net, 41, "4000", 5000.0)
    finally:
        paused.send_signal(signal.SIGCONT)
    call.wait(120)
    network.check(result_after_outage(net, 41)["code"] == COPY, "the copy of the corrected bill is refused")


def bill_of_a_release(make, archive):
    """The insurer has not requested the bill yet."""
    if not network.old_programs_run(archive):
        return
    net = make()
    subprocess.run(["tar", "--zstd", "-xf", archive, "-C", net.root], check=True)
    net.seal_for_old_programs(HOSPITAL)
    net.own_programs[HOSPITAL] = next(net.root.rglob("baoliand"))
    net.start()
    net.enrol([PERSON], product=net.publish(bundles.product("full-indemnity")))
    net.equal_roots()
    kill_insurer(net)
    expect(net, "filed", 1, "100", 100.0)
    net.kill(HOSPITAL)
    net.own_programs.clear()
    net.start(HOSPITAL)
    expect(net, COPY, 2, "100", 100.0, has_code=False)


def kill_insurer(net):
    network.wait_for("all validators vote", 60, lambda: all(
        net.status(name)["validators_voting"] == 4 for name in network.NODES[1:4]))
    net.kill(INSURER)
    network.wait_for("another validator leads", 60, lambda: any(
        net.status(name)["is_primary"] for name in net.processes) and net.status("insurer-b")["has_leader"])


def test(make, options):
    net = make()
    net.start()
    net.enrol([PERSON, OTHER], product=net.publish(bundles.product("full-indemnity")))
    restart_before_the_block(net)
    kill_insurer(net)
    void_stays(net)
    restart_before_the_block_of_a_correction(net)
    net.start(INSURER)
    net.equal_roots()
    net.stop()
    bill_of_a_release(make, pathlib.Path(options.data) / "release-91201db" / "programs.tar.zst")
    print("copies of void bills and of bills on their way are refused")


network.main(test)
