"""The console's stories in Chromium (web/README.md). This script keeps the networks, and carries out what the stories ask
of it: one line of JSON for each call."""

import concurrent.futures
import datetime
import importlib
import json
import os
import pathlib
import re
import shutil
import socket
import subprocess
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import network
from support import shifted_clock

WEB = pathlib.Path(__file__).resolve().parents[3] / "web"
# A story waits for nodes much of its time, and some stop nodes. So each row has its own network, on which its files play in
# this order. pseudonyms counts enrolments at insurer A; settlement and erasure move the clock, and invoices makes a
# hospital the clearing centre, so they are last.
NETWORKS = [
    ["administration", "counter", "live", "shell_harness", "shell_login", "verify", "with_portal"],
    ["audit", "desk", "generated_client", "products", "shell_headers", "shell_safeguards", "welcome", "invoices"],
    ["access_logs", "numbers", "pseudonyms", "publishing", "recoding", "settlement"],
    ["corrections", "emergency", "flags", "laboratory", "tasks", "visits", "erasure"],
]
PLAYED_ELSEWHERE = {"regions_counter"}  # by demo_regions.py


def get(net, profile, target):
    answer, error = net.questions.ask(net.profile(profile), target)
    network.check(answer is not None, f"GET {target}: {error}")
    return answer


def confirmed(net, profile, *arguments):
    """Runs a command that stops, and repeats it with its fingerprint."""
    return net.cli(profile, *arguments, "--accept", net.cli(profile, *arguments, fine=None)["fingerprint"])


def publish_example(net, insurer, changes):
    terms = network.bundles.product("tyynb-demo-2026") | changes
    if "person_above" in changes:
        terms["provenance"].append({"path": "person_above", "kind": "assumed", "source": "for this test"})
    return net.publish(terms, insurer)


def sample_stay(_net, person, items):
    return network.bundles.stay(1, person, items, None)


def report_stay(net, hospital, number, person, items, diagnosis):
    file = net.root / f"story-stay-{number}.json"
    file.write_text(json.dumps(network.bundles.stay(number, person, items, diagnosis)), encoding="utf-8")
    return net.cli(f"{hospital}-registrar", "discharge", file)["discharges"][0]


def start_stopped(net):
    stopped = [name for name in network.NODES if name not in net.processes]
    if stopped:
        net.start(*stopped)
        network.wait_for("all nodes are ready", 60, lambda: all(net.status(name)["ready"] for name in network.NODES))


def mark_as_restored(net, node):
    """Leaves the note that `baolian restore` leaves; backup.py tests the restore itself."""
    net.kill(node)
    (net.data(node) / "local.restored").write_text("1")
    start_stopped(net)


def give_clock(net):
    """Only its nodes get the clock: the other networks of this process keep their time."""
    net.clock = shifted_clock.install(net.programs, net.root)
    net.node_environment = shifted_clock.uninstall()


def move_to_next_month(net):
    """To its seventh day, on which a regulator may confirm an account."""
    today = network.bundles.today()
    net.clock.move(((today.replace(day=1) + datetime.timedelta(days=32)).replace(day=7) - today).days * 86400)


def pass_time_to_object(net, person):
    rows = net.cli("bureau-officer", "audit", "erasure", "--person", person)["records"]
    network.check(all(row["reason"] != "notice" for row in rows), f"the notice of the erasure is delivered: {rows}")
    net.clock.move(4 * 86400)


def perform(net, name, arguments):
    module, _, function = name.rpartition(".")
    try:
        return {"result": getattr(importlib.import_module(module) if module else network.Network, function)(net, *arguments)}
    except network.Failed as failed:
        return {"error": str(failed)}


def console_of(net, name):
    config = (net.directory / "nodes" / name / "node.toml").read_text()
    return "http://" + re.search(r'^console_listen = "(.*)"', config, re.MULTILINE)[1]


def play(net, setting, files):
    start_stopped(net)
    setting = setting | {"root": str(net.root), "directory": str(net.directory),
                         "consoles": {name: console_of(net, name) for name in network.NODES}}
    return run_stories(setting, files, lambda name, arguments: perform(net, name, arguments))


def find_chromium():
    # The headless shell has no browser window to draw, which saves two fifths of the time.
    return shutil.which(os.environ.get("BAOLIAN_CHROMIUM", "chromium-headless-shell")) or shutil.which("chromium")


def run_stories(setting, files, answer):
    ours, theirs = socket.socketpair()
    setting = setting | {"socket": theirs.fileno()}
    with subprocess.Popen(["node", WEB / "tests" / "run.mjs", "stories", *files], pass_fds=[theirs.fileno()],
                          env=os.environ | {"BAOLIAN_SETTING": json.dumps(setting)}) as stories, ours, ours.makefile("rb") as calls:
        theirs.close()
        for line in calls:
            ours.sendall(json.dumps(answer(*json.loads(line)), default=str).encode() + b"\n")
    return stories.returncode


def test(make, options):
    build = pathlib.Path(options.node).resolve().parents[1]
    chromium = find_chromium()
    if not chromium:
        print("not run: Chromium is not installed")
        return network.SKIPPED
    os.dup2(os.open(os.devnull, os.O_RDONLY), 0)  # on a terminal, `member login-file` would ask for a passphrase
    listed = {name for files in NETWORKS for name in files} | PLAYED_ELSEWHERE
    unlisted = {path.stem for path in (WEB / "tests" / "stories").iterdir()} - listed
    network.check(not unlisted, f"NETWORKS lacks these files of stories: {sorted(unlisted)}")
    areas = tuple(os.environ.get("BAOLIAN_STORIES", "").split(","))
    selected = [[name for name in files if name.startswith(areas)] for files in NETWORKS]
    network.check(any(selected), f"no file of stories begins with {' or '.join(areas)}")
    made = [(make(options=["--console-demo"]), files) for files in selected if files]
    for net, files in made:
        if {"settlement", "erasure"} & set(files):
            give_clock(net)
        net.configure("hospital-a", backup_folder=f'"{net.root}/backups"')
        if "laboratory" in files:
            net.configure("bureau", lab_folder=f'"{net.root}"')
    setting = {"chromium": chromium, "build": str(build)}
    with concurrent.futures.ThreadPoolExecutor() as pool:
        played = [pool.submit(play, net, setting, files) for net, files in made]
    return int(any(one.result() for one in played))


if __name__ == "__main__":
    network.main(test)
