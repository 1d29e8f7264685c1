"""What do start, lists and memory cost at an insurer with 1,000,000 claims? BAOLIAN_CLAIMS sets another number.

    bench/many_claims.py --node build/release/bin/baoliand --cli build/release/bin/baolian --load build/release/bin/baolian-load

The insurer is the only validator. It pays one claim and holds one for its staff; baolian_copy_claims copies both, one case in 100.
`--lists 0` measures only the dashboard, and does not wait for the indexes of the lists."""
import argparse
import os
import pathlib
import statistics
import subprocess
import sys
import time
from typing import Callable

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "tests" / "e2e"))
from support import insured_stays  # noqa: E402
from support import network  # noqa: E402

CLAIMS = int(os.environ.get("BAOLIAN_CLAIMS", "1000000"))
INSURER, ADJUSTER = "insurer-a", "insurer-a-adjuster"
INSTITUTIONS = ["hospital-a:Hospital:hospital:observe", "hospital-b:Second Hospital:hospital:observe", "hospital-c:Third Hospital:hospital:observe",
                "insurer-a:Insurer:insurer:vote",
                "bureau:Bureau:regulator+medical_insurance:observe"]
LISTS = ["claims?", "claims?newest=1&", "claims?state=in_review&", "cases?", "tasks?", "payments?amounts=0&", "records?", "letters?"]
PAGE = 100


def make_originals(net: network.Network) -> None:
    product = insured_stays.publish(net, "full-indemnity")
    for number, person in enumerate(["999999000000000002", "999999000000000001"]):
        policy = net.enrol([person], product=product)[0]
        if number == 1:
            net.cli(ADJUSTER, "policy", "manual-review", policy, "--reason", "抽查")
        claim = insured_stays.report(net, 900 + number, person, [("surgery", 4200.0, "A")], hospital="hospital-c")["claims"][0]["claim"]
        network.wait_for("the decision", 60, lambda: net.cli(ADJUSTER, "claim", "show", claim)["state"] in ("paid", "closed", "in_review"))
    time.sleep(2)


def seconds_until(net: network.Network, target: str) -> float:
    begin = time.monotonic()
    network.wait_for(target, 3600, lambda: net.questions.ask(net.profile(ADJUSTER), target)[0], every=0.005)
    return time.monotonic() - begin


def peak_mib(net: network.Network) -> int:
    status = pathlib.Path(f"/proc/{net.processes[INSURER].pid}/status").read_text()
    return int(status.split("VmHWM:")[1].split()[0]) // 1024


def launch(net: network.Network) -> None:
    config = net.directory / "nodes" / INSURER / "node.toml"
    with open(net.root / f"{INSURER}.out", "ab") as out:
        net.processes[INSURER] = subprocess.Popen([net.programs.node, "--config", config], stdout=out, stderr=out)


def start(net: network.Network, what: str) -> None:
    launch(net)
    seconds = seconds_until(net, "/v1/claims?limit=1")
    print(f"{what}: the list of claims answers after {seconds:.2f} s, {peak_mib(net)} MiB", flush=True)


def measure_dashboard(net: network.Network) -> None:
    def ask() -> dict:
        return net.questions.ask(net.profile(ADJUSTER), "/v1/dashboard")[0] or {}

    begin = time.monotonic()
    network.wait_for("the dashboard", 3600, lambda: ask().get("complete"), every=1)
    print(f"the dashboard is complete {time.monotonic() - begin:.0f} s later, with {ask()['total']['claims']} claims")
    network.check(ask()["total"]["claims"] == CLAIMS + 2, "the dashboard counts the copies and both originals")
    times = [1000 * seconds_until(net, "/v1/dashboard") for _ in range(9)]
    print(f"/v1/dashboard: median {statistics.median(times):.0f} ms, slowest {max(times):.0f} ms", flush=True)


def measure_tasks(net: network.Network) -> None:
    def listed(*options: object) -> tuple[dict, float]:
        begin = time.monotonic()
        page = net.cli(ADJUSTER, "task", "list", *options)
        return page, 1000 * (time.monotonic() - begin)

    times = [listed()[1] for _ in range(9)]
    print(f"baolian task list: median {statistics.median(times):.0f} ms, slowest {max(times):.0f} ms")
    pages = [listed("--limit", 1000)]
    while pages[-1][0]["next"]:
        pages.append(listed("--limit", 1000, "--after", pages[-1][0]["next"]))
    count = sum(len(page["tasks"]) for page, _ in pages)
    print(f"{count} open tasks in {len(pages)} pages: slowest page {max(ms for _, ms in pages):.0f} ms", flush=True)
    network.check(count >= CLAIMS // 100, "each copy of the claim in review is a task")


def measure(net: network.Network) -> None:
    for _ in range(3):
        net.stop()
        start(net, "start")
    for name in LISTS:
        times = [1000 * seconds_until(net, f"/v1/{name}limit={PAGE}") for _ in range(9)]
        print(f"/v1/{name}limit={PAGE}: first {times[0]:.0f} ms, median {statistics.median(times):.0f} ms", flush=True)
    measure_tasks(net)
    print(f"after the lists: {peak_mib(net)} MiB")
    net.kill(INSURER)
    start(net, "start after kill -9")


def stopped_network(make: Callable[..., network.Network], copies: int, further_policies: int = 0) -> network.Network:
    network.NODES[:] = [one.split(":")[0] for one in INSTITUTIONS]
    net = make(institutions=INSTITUTIONS)
    net.start()
    make_originals(net)
    net.stop()
    copier = pathlib.Path(net.programs.node).with_name("baolian_copy_claims")
    subprocess.run([copier, net.directory / "nodes" / INSURER / "node.toml", str(copies), str(further_policies)], check=True)
    return net


def bench(make: Callable[..., network.Network], programs: argparse.Namespace) -> None:
    net = stopped_network(make, CLAIMS)
    if programs.lists:
        start(net, "start that builds the indexes")
        measure_dashboard(net)
        measure(net)
    else:
        launch(net)
        measure_dashboard(net)


if __name__ == "__main__":
    network.main(bench, lists=1)
