"""How long does a month end take, and how much memory? The insurer has the copied claims of many_claims.py, and the clock moves on two months.

    bench/month_end.py --node build/release/bin/baoliand --cli build/release/bin/baolian --load build/release/bin/baolian-load

Of 100 claims, 99 have one decision and one transfer, and one waits. Only the insurer's node runs, and its files are in the page cache.
So it shows neither corrections, nor a cold disk, nor the time that a city's validators need to record the accesses."""
import argparse
import json
import os
import pathlib
import subprocess
import sys
import time
from typing import Callable

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "tests" / "e2e"))
from many_claims import ADJUSTER, INSURER, start, stopped_network  # noqa: E402
from support import network, shifted_clock  # noqa: E402

PAYOUT_FEN = 420000  # of the claim that make_originals() pays


def wait_until_idle(net: network.Network) -> None:
    """After a start that builds the indexes, the node reads all its claims once."""
    def ticks() -> int:
        return sum(map(int, pathlib.Path(f"/proc/{net.processes[INSURER].pid}/stat").read_text().split()[13:15]))

    def is_idle() -> bool:
        before = ticks()
        time.sleep(5)
        return ticks() - before < 25

    network.wait_for("an idle node", 7200, is_idle)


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
    net = stopped_network(make, options.claims)
    month, paid = f"{network.bundles.today():%Y-%m}", 1 + options.claims * 99 // 100
    statement, workbook = net.root / "bank.csv", net.root / "month.xlsx"
    shifted_clock.install(net.programs, net.root).move(63 * 86400)
    start(net, "start")
    wait_until_idle(net)
    report = measure(net, "close the month and write the workbook", "report", "--month", month, "--output", str(workbook))
    network.check((report["claims"], report["products"][0]["paid_fen"]) == (options.claims + 2, paid * PAYOUT_FEN), f"all claims are counted: {report}")
    print(f"the workbook has {workbook.stat().st_size / 1e6:.1f} MB")
    measure(net, "the workbook again", "report", "--month", month, "--output", str(workbook))
    measure(net, "only the sums again", "report", "--month", month)
    write_statement(net, statement)
    network.check(measure(net, "reconcile", "reconcile", str(statement), "--month", month)["matched"] == paid, "each transfer is matched")


if __name__ == "__main__":
    network.main(bench, claims=100_000)
