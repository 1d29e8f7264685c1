"""Which routes and commands are slow at a city's size, or grow with the chain?

    bench/every_question.py --node build/release/bin/baoliand --cli build/release/bin/baolian --load build/release/bin/baolian-load

It times them at --claims and --policies, and at a tenth of both, and prints the ten slowest and the ten that grow most. The list of routes
is the node's own, and their requests are those of tests/e2e/records/record_access.py, which fails if a route has no line there. Of the
commands it takes those that need no argument or one id. The console's pages send the same routes.

A list is asked for its first page, as the console does. Whole lists are exports: they come last, and only their growth counts.

The claims and policies are copies (baolian_copy_claims). Every node has them in its chain, but only the insurer has their local rows."""
import argparse
import functools
import json
import os
import pathlib
import re
import shutil
import statistics
import subprocess
import sys
import time
from collections.abc import Callable

ROOT = pathlib.Path(__file__).resolve().parents[1]
sys.path.insert(0, str(ROOT / "tests" / "e2e"))
from many_claims import INSURER, stopped_network  # noqa: E402
from records import record_access  # noqa: E402
from support import command_options, network  # noqa: E402

PROFILES = [record_access.ADJUSTER, record_access.REGISTRAR, record_access.OFFICER, "bureau-compliance", "insurer-a-security"]
RUNS = 3
LIMIT_S = 30
PAGE = "100"
EXPORTS = [("insurer-a-adjuster", "claim", "list"), ("insurer-a-adjuster", "policy", "list"), ("insurer-a-adjuster", "record", "list"),
           ("insurer-a-adjuster", "journal", "list"), ("insurer-a-adjuster", "payment", "list")]
Times = dict[str, float]  # milliseconds


def processor_s(net: network.Network, names: list[str]) -> float:
    stats = (pathlib.Path(f"/proc/{net.processes[name].pid}/stat").read_text().split() for name in names)
    return sum(int(fields[13]) + int(fields[14]) for fields in stats) / os.sysconf("SC_CLK_TCK")


def wait_until_idle(net: network.Network) -> None:
    def is_idle() -> bool:
        before = processor_s(net, network.NODES)
        time.sleep(4)
        return processor_s(net, network.NODES) - before < 0.2

    network.wait_for("the indexes", 3600, lambda: net.questions.ask(net.profile(record_access.ADJUSTER), "/v1/claims?limit=1")[0], every=1)
    network.wait_for("idle nodes", 3600, is_idle)


def grown_world(make: Callable[..., network.Network], claims: int, policies: int) -> record_access.World:
    net = stopped_network(make, claims, policies - claims)
    network.NODES.remove("hospital-c")  # it reported the originals, and would ask for the amounts of all copies
    for name in set(network.NODES) - {INSURER}:
        shutil.rmtree(net.data(name) / "store")
        shutil.copytree(net.data(INSURER) / "store", net.data(name) / "store")
        (net.data(name) / "agents.cursor").write_text(f"{net.written + 1}\n")  # its indexes do not reach it, so it builds them
    begin = time.monotonic()
    net.start()
    wait_until_idle(net)
    print(f"{claims} claims, {policies} policies: the nodes have built their indexes and are idle after {time.monotonic() - begin:.0f} s", flush=True)
    copied = net.questions.ask(net.profile(record_access.ADJUSTER), "/v1/policies?limit=1")[0]["policies"][0]["product"]
    world: record_access.World = record_access.make_world(net)
    world.product = copied
    return world


def median_ms(call: Callable[[], bool]) -> float | None:
    """None if the call fails."""
    times = []
    for _ in range(RUNS):
        begin = time.monotonic()
        if not call():
            return None
        times.append(1000 * (time.monotonic() - begin))
    return statistics.median(times)


def plain_request(world: record_access.World, method: str, path: str) -> record_access.Line | None:
    """For a route without a line: a GET without arguments, as the first user whom the node answers."""
    target = path.replace("/claims/*", f"/claims/{world.settled}")
    users = (one for one in PROFILES if method == "GET" and "*" not in target and world.send(one, method, target)[0] == 200)
    return next((record_access.Line(target, profiles=(one,)) for one in users), None)


def is_answered(world: record_access.World, profile: str, method: str, line: record_access.Line) -> bool:
    return bool(world.send(profile, method, line.target, line.body)[0] < 500)


def time_routes(world: record_access.World) -> tuple[Times, list[str]]:
    lines = record_access.routes(world)
    described = world.ask(record_access.ADJUSTER, "GET", "/openapi.json")["paths"]
    paged = {re.sub(r"{\w+}", "*", path) for path, methods in described.items()
             if any(one.get("name") == "limit" for one in methods.get("get", {}).get("parameters", []))}
    times, untimed = {}, []
    for route in world.ask(record_access.ADJUSTER, "GET", "/v1/routes")["routes"]:
        name = f"{route['method']} {route['path']}"
        line = lines[name] or plain_request(world, route["method"], route["path"])
        if line is None:
            untimed.append(name)
            continue
        if route["method"] == "GET" and route["path"] in paged:
            line.target += f"{'&' if '?' in line.target else '?'}limit={PAGE}"
        for profile in line.profiles:
            answers = functools.partial(is_answered, world, profile, route["method"], line)
            times[f"{name} as {profile}"] = median_ms(answers) or 1000.0 * LIMIT_S
    return times, untimed


def time_commands(world: record_access.World) -> Times:
    net = world.net
    ids = {"claim": world.settled, "record": world.record, "policy": world.policy, "product": world.product}
    on_files = [name for entry in (ROOT / "tools" / "cli" / "roles.txt").read_text().split("\n\n") if "works on files" in entry
                for name in entry.splitlines()[0].split(", ")]
    times = {}
    for name, options in command_options.commands(net.programs.cli).items():
        words = name.split()[1:]
        needed = [option for option, kind in options.items() if kind["required"]]
        if not words or not set(needed) <= set(ids) or any(words[:len(one.split())] == one.split() for one in on_files):
            continue
        words += ["--limit", PAGE] if "--limit" in options else []
        for profile in PROFILES:
            def call(arguments: tuple[str, ...] = ("--profile", str(net.profile(profile)), "--json", *words, *map(ids.__getitem__, needed))) -> bool:
                try:
                    return subprocess.run([net.programs.cli, *arguments], capture_output=True, stdin=subprocess.DEVNULL, timeout=LIMIT_S,
                                          cwd=net.root, check=False).returncode == 0
                except subprocess.TimeoutExpired:
                    return True

            if (ms := median_ms(call)) is not None:
                times[f"{name} as {profile}"] = ms
                break
    return times


def time_exports(net: network.Network) -> Times:
    times = {}
    for profile, *words in EXPORTS:
        begin = time.monotonic()
        net.run(net.programs.cli, "--profile", net.profile(profile), "--json", *words, timeout=600)
        times[f"export: {' '.join(words)}"] = 1000 * (time.monotonic() - begin)
    return times


def time_start(net: network.Network) -> Times:
    net.stop()
    begin = time.monotonic()
    net.start(INSURER)
    network.wait_for("the list", 60, lambda: net.questions.ask(net.profile(record_access.ADJUSTER), "/v1/claims?limit=1")[0], every=0.01)
    answered = time.monotonic() - begin
    time.sleep(10)
    used = processor_s(net, [INSURER])
    net.start(*set(network.NODES) - {INSURER})
    return {"the insurer's start, until a list answers": 1000 * answered, "its processor time in the next 10 s": 1000 * used}


def bench(make: Callable[..., network.Network], options: argparse.Namespace) -> None:
    del os.environ["BAOLIAN_MISFITS"]  # for tests: the node would read each of its answers again
    sizes = []
    for share in (10, 1):
        world = grown_world(make, options.claims // share, options.policies // share)
        times, untimed = time_routes(world)
        sizes.append(times | time_commands(world) | time_start(world.net) | time_exports(world.net))
        world.net.stop()
    small, large = sizes
    both = [name for name in large if name in small and not name.startswith("export")]
    for title, order in (("slowest", lambda name: large[name]), ("growing most", lambda name: large[name] / small[name])):
        print(f"\n{title}, of {len(both)}: ms at a tenth, ms at the full size")
        for name in sorted(both, key=order, reverse=True)[:10]:
            print(f"{small[name]:8.0f} {large[name]:8.0f}  {name}")
    print("", *(f"{small[name]:8.0f} {large[name]:8.0f}  {name}" for name in large if name.startswith("export")), sep="\n")
    for method in ("GET", "POST"):
        names = [name for name in untimed if name.startswith(method)]
        print(f"\n{len(names)} routes have no request here: {', '.join(names)}")
    if options.json:
        pathlib.Path(options.json).write_text(json.dumps({name: [small[name], large[name]] for name in both}, indent=1))


if __name__ == "__main__":
    network.main(bench, claims=100_000, policies=1_000_000, json="")
