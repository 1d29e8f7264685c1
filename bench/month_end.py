"""How long does a month end take, and how much memory? Real nodes report, decide and pay claims; then the clock moves to the next month.

    bench/month_end.py --node build/release/bin/baoliand --cli build/release/bin/baolian --load build/release/bin/baolian-load

The reporting stops at `--claims`, or after `--seconds` (0: no limit). `--policies` enrols more persons than have a claim.
Run it with two sizes to see the growth. Each claim has one decision and one transfer, all data is in the page cache, and three nodes share
this machine. So it shows neither corrections, nor a cold disk, nor the time that a city's validators need to record the accesses."""
import argparse
import json
import os
import pathlib
import subprocess
import sys
import time
from typing import Callable

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "tests" / "e2e"))
from support import insured_stays  # noqa: E402
from support import network  # noqa: E402
from support import shifted_clock  # noqa: E402

INSURER, ADJUSTER = "insurer-a", "insurer-a-adjuster"
INSTITUTIONS = ["hospital-a:Hospital:hospital:observe", "insurer-a:Insurer:insurer:vote", "bureau:Bureau:regulator+medical_insurance:observe"]
FILE = 1000  # stays, and persons of one enrolment
PAYOUT_FEN = 20050  # of many_stays()


def persons(first: int, end: int) -> list[str]:
    return [f"999999{number:012}" for number in range(first, end)]


def has_work(net: network.Network) -> bool:
    def has(state: str) -> bool:
        answer, _ = net.questions.ask(net.profile(ADJUSTER), f"/v1/claims?limit=1&state={state}")
        return answer is None or bool(answer["claims"])

    return any(has(state) for state in ("filed", "opened", "decided"))


def make_claims(net: network.Network, options: argparse.Namespace) -> int:
    terms = network.bundles.product("full-indemnity") | {"classes": [{"id": 0, "name": {"zh": "成人", "en": "adult"}, "premium": "365.00"}]}
    terms["provenance"].append({"path": "classes", "kind": "assumed", "source": "for this benchmark"})
    product, file, begin, made = net.publish(terms), net.root / "stays.json", time.monotonic(), 0
    while made < options.claims and not 0 < options.seconds < time.monotonic() - begin:
        some = persons(made, min(made + FILE, options.claims))
        net.enrol(some, product=product)
        file.write_text(json.dumps(insured_stays.many_stays(some, made), ensure_ascii=False), encoding="utf-8")
        net.cli("hospital-a-registrar", "discharge", file, timeout=3600)
        made += len(some)
        network.wait_for("the payments", 3600, lambda: not has_work(net))
    print(f"{made} claims were paid in {time.monotonic() - begin:.0f} s", flush=True)
    for first in range(made, options.policies, FILE):
        net.enrol(persons(first, min(first + FILE, options.policies)), product=product)
    return made


def node_mib(net: network.Network, name: str) -> int:
    return int(pathlib.Path(f"/proc/{net.processes[INSURER].pid}/status").read_text().split(f"{name}:")[1].split()[0]) // 1024


def measure(net: network.Network, what: str, *arguments: str) -> dict:
    pathlib.Path(f"/proc/{net.processes[INSURER].pid}/clear_refs").write_text("5")  # forgets the earlier peak
    before, begin = node_mib(net, "VmRSS"), time.monotonic()
    with open(net.root / "answer.json", "w+", encoding="utf-8") as out:
        command = subprocess.Popen([net.programs.cli, "--profile", net.profile(ADJUSTER), "--json", "finance", *arguments], stdout=out)
        _, status, usage = os.wait4(command.pid, 0)
        seconds, command.returncode = time.monotonic() - begin, status
        out.seek(0)
        answer: dict = json.load(out)
    network.check(status == 0, f"{what}: {str(answer)[:500]}")
    print(f"{what}: {seconds:.1f} s; the node grows from {before} to {node_mib(net, 'VmHWM')} MiB; "
          f"the command takes at most {usage.ru_maxrss // 1024} MiB", flush=True)
    return answer


def write_statement(net: network.Network, file: pathlib.Path) -> None:
    lines, after = ["流水号,借方发生额,贷方发生额"], ""
    while after is not None:
        page, error = net.questions.ask(net.profile(ADJUSTER), f"/v1/payments?amounts=0&limit=1000{after and f'&after={after}'}")
        network.check(page, error)
        lines += [f"{one['reference']},{PAYOUT_FEN / 100:.2f}," for one in page["payments"]]
        after = page["next"]
    file.write_text("\n".join(lines), encoding="gbk")


def bench(make: Callable[..., network.Network], options: argparse.Namespace) -> None:
    network.NODES[:] = [one.split(":")[0] for one in INSTITUTIONS]
    net = make(institutions=INSTITUTIONS, parameters=[f"pseudonyms_a_day={max(20_000, 2 * options.claims)}"])
    clock = shifted_clock.install(net.programs, net.root)
    net.start()
    today = network.bundles.today()
    month, later = f"{today:%Y-%m}", f"{today.year + today.month // 12}-{today.month % 12 + 1:02}"
    claims, statement, workbook = make_claims(net, options), net.root / "bank.csv", net.root / "month.xlsx"
    write_statement(net, statement)
    clock.move(63 * 86400, pause=5)
    report = measure(net, "close the month and write the workbook", "report", "--month", month, "--output", str(workbook))
    network.check((report["claims"], report["products"][0]["paid_fen"]) == (claims, claims * PAYOUT_FEN), f"all claims are counted: {report}")
    print(f"the workbook has {workbook.stat().st_size / 1e6:.1f} MB")
    measure(net, "the workbook again", "report", "--month", month, "--output", str(workbook))
    measure(net, "only the sums again", "report", "--month", month)
    measure(net, f"close the next month, with {max(claims, options.policies)} policies and no claim", "report", "--month", later)
    found = measure(net, "reconcile", "reconcile", str(statement), "--month", month)
    network.check(found["matched"] == claims, "each transfer is matched")


if __name__ == "__main__":
    network.main(bench, claims=100_000, seconds=180, policies=0)
