"""Nodes measure each other's clocks: one that is a second off is named by itself and by the others, in status, log,
metrics and `node doctor`. After the clocks of all nodes were ahead and were set right, writes work at once."""

import itertools
import json
import pathlib
import re
import sys
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import network
from support import operator_view as view
from support import shifted_clock

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[3] / "tools" / "demo"))
import bundles  # noqa: E402  the demonstration's own made-up stays

NUMBERS = itertools.count(1)
AHEAD_S = 8 * 3600
ABOUT = r"(1\.\d|0\.\d) s"  # a second, less what the measurement leaves open


def report(net, hospital):
    """Reports a new stay of somebody whom nobody insures; the outcome and how long it took."""
    file = net.root / "stay.json"
    file.write_text(json.dumps(bundles.stay(next(NUMBERS), "999999198806150011", [("surgery", 900.0, "A")])))
    began = time.monotonic()
    outcome = net.cli(f"{hospital}-registrar", "discharge", file)["discharges"][0]["outcome"]
    return outcome, time.monotonic() - began


def clock_warnings(net, node):
    return [text for text in net.status(node)["warnings"] if "clock of" in text]


def wait_warning(net, node, words):
    found = network.wait_for(f"{node} says '{words}'", 20, lambda: [t for t in clock_warnings(net, node) if re.search(words, t)])
    print(f"{node}: {found[0]}", flush=True)


def check_small_difference(net, own_clock):
    own_clock.move(1)
    name = net.status("hospital-b")["institution_name"]
    wait_warning(net, "hospital-b", rf"the clock of this machine is {ABOUT} ahead of those of the other nodes")
    wait_warning(net, "hospital-a", rf"the clock of {name} is {ABOUT} ahead of those of the other nodes")
    view.wait_log(net, "hospital-b", "warn.* the clock of this machine is")
    error = view.metrics(net, "hospital-b")[1]["baolian_clock_error_seconds"]
    network.check(0.8 < error < 1.2, f"the metric: {error}")
    for node in ("hospital-a", "hospital-b"):
        network.check(not view.doctor(net, node)[1]["clock"]["ok"], f"the doctor of {node} finds it")
    own_clock.move(-1)
    for node in network.NODES:
        network.wait_for(f"{node} is content", 10, lambda: not clock_warnings(net, node))  # noqa: B023


def test(make, _):
    net = make()
    view.give_metrics(net, "hospital-b")
    all_clocks = shifted_clock.install(net.programs, net.root)
    own_clock = shifted_clock.install(net.programs, net.root, "own-clock")
    net.start("hospital-b")
    all_clocks.use()
    net.start(*[name for name in network.NODES if name != "hospital-b"])
    report(net, "hospital-a")
    own_clock.use()  # the CLI asks hospital-b with its clock
    check_small_difference(net, own_clock)

    for clock in (all_clocks, own_clock):
        clock.move(AHEAD_S)
    report(net, "hospital-a")
    for clock in (all_clocks, own_clock):
        clock.move(-AHEAD_S)
    for hospital in ("hospital-a", "hospital-b"):
        outcome, took_s = report(net, hospital)
        network.check(outcome == "unfiled" and took_s < 30, f"{hospital} writes at once: {outcome}, {took_s:.1f} s")
    warnings = net.status("hospital-a")["warnings"]
    network.check(any("the chain's time is 8 h ahead" in text for text in warnings), f"the status explains block times: {warnings}")


network.main(test)
