"""A node whose clock is wrong says so in its log and in `node status`, and in the answer to a write that fails for it. If the
clocks of all nodes were ahead and were set right, each of them names that cause, and writes work at once."""

import itertools
import json
import pathlib
import re
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import network
from support import shifted_clock

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[3] / "tools" / "demo"))
import bundles  # noqa: E402  the demonstration's own made-up stays

NUMBERS = itertools.count(1)


def report(net, hospital, fine=(0,)):
    """Reports a new stay of somebody whom nobody insures."""
    file = net.root / "stay.json"
    file.write_text(json.dumps(bundles.stay(next(NUMBERS), "999999198806150011", [("surgery", 900.0, "A")])))
    return net.cli(f"{hospital}-registrar", "discharge", file, fine=fine)


def check_named(net, node, words, fails=False):
    """Log and status say what is wrong. If a write fails for it, the answer says it, too."""
    answer = report(net, node, fine=(1, 3) if fails else (0,))
    network.check(not fails or re.search(words, answer["message"]), f"{node}: the answer names the clock: {answer}")
    warnings = net.status(node)["warnings"]
    network.check(any(re.search(words, text) for text in warnings), f"{node}: the status names the clock: {warnings}")
    network.wait_for(f"the log of {node} names the clock", 10, lambda: re.search(words, net.tail(node, 200)))
    print(f"{node}: {warnings}", flush=True)


def check_silent(net, *nodes):
    """The nodes compare their clocks twice a second, and two clocks of this test never move at once."""
    for node in nodes:
        network.wait_for(f"{node}: no clock is wrong", 10,
                         lambda: not any("clock" in text for text in net.status(node)["warnings"]))  # noqa: B023


def test(make, _):
    net = make()
    all_clocks = shifted_clock.install(net.programs, net.root)
    own_clock = shifted_clock.install(net.programs, net.root, "own-clock")
    own_clock.move(-50)
    net.start("hospital-b")
    all_clocks.use()
    net.start(*[name for name in network.NODES if name != "hospital-b"])
    report(net, "hospital-a")

    own_clock.use()
    check_named(net, "hospital-b", r"this machine's clock is \d\d s behind the chain; set it")
    own_clock.move(50 + 900)
    check_named(net, "hospital-b", r"this machine's clock is 15 min ahead of the chain; set it", fails=True)
    own_clock.move(-900)
    network.check(report(net, "hospital-b")["discharges"][0]["outcome"] == "unfiled", "a right clock writes")
    all_clocks.use()
    check_silent(net, *network.NODES)

    # Everybody took the local time for UTC, wrote, and noticed.
    for clock in (all_clocks, own_clock):
        clock.move(8 * 3600)
    report(net, "hospital-a")
    for clock in (all_clocks, own_clock):
        clock.move(-8 * 3600)
    check_named(net, "hospital-a", r"the chain's time is 8 h ahead")
    for clock in (all_clocks, own_clock):
        clock.move(8 * 3600)
    report(net, "hospital-a")
    check_silent(net, "hospital-a")


network.main(test)
