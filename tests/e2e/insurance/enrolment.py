"""Measures enrolment through the ordinary path; no ctest, since a time says nothing on a machine that
does other work.

Persons are enrolled at both insurers, and the bureau's attestor confirms those on its own list; hospital, insurers and bureau are the four
validators. Then RAM and disk of each node, the time of a restart until the node answers (the others being
idle), and the disk after compaction. With --join there are four other validators and the bureau observes, and
a node with an empty disk then joins by a snapshot. --keys 2: under two years' keys.
--from-file 1: all persons are in one CSV file, which `policy import` takes to one insurer.

    python3 tests/e2e/insurance/enrolment.py --node … --cli … --load … --persons 3000000 --join
"""

import datetime
import json
import os
import pathlib
import pty
import re
import shutil
import subprocess
import sys
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from consortium import join
from support import network
from insurance import policy_import

PERSONS = 100_000
IDLE_TRIES = 90
IMPORT_TRIES = 3
PROGRESS_S = 20
JOINS = "--join" in sys.argv
FOUR = {"hospital-a": "hospital", "insurer-a": "insurer", "insurer-b": "insurer",
        "bureau": "medical_insurance+regulator"}
PERSONS_PER_SNAPSHOT_HEIGHT = 6_000  # some five snapshots on the way


def memory_mib(pid):
    """What the kernel holds for the process now, and at most so far."""
    lines = pathlib.Path(f"/proc/{pid}/status").read_text().splitlines()
    found = {line.split(":")[0]: int(line.split()[1]) // 1024
             for line in lines if line.startswith(("VmRSS", "VmHWM"))}
    return found["VmRSS"], found["VmHWM"]


def cpu_seconds(pid):
    """What the process has used of all cores so far, background work included."""
    fields = pathlib.Path(f"/proc/{pid}/stat").read_text().rsplit(")", 1)[1].split()
    return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")


def disk_bytes(directory):
    return sum(file.stat().st_blocks * 512 for file in directory.rglob("*") if file.is_file())


def show(net, persons):
    for name, process in net.processes.items():
        now, most = memory_mib(process.pid)
        data = net.directory / "nodes" / name / "data"
        parts = {part.name: disk_bytes(part) for part in sorted(data.iterdir()) if part.is_dir()}
        print(f"{name:<12} CPU {cpu_seconds(process.pid) / persons * 1e6:.0f} us a person, "
              f"RAM {now:>6} MiB (at most {most}), store {parts['store'] / persons:.0f} "
              f"bytes a policy, all: "
              + ", ".join(f"{part} {size / 2**20:.0f} MiB" for part, size in parts.items()),
              flush=True)


def wait_until_told(net):
    """The bureau has a notice for every enrolled person."""
    started = time.monotonic()
    waiting = net.data("bureau") / "enrolled"
    network.wait_for("notices", 600, lambda: not list(waiting.glob("*.sealed")), every=0.5)
    print(f"{time.monotonic() - started:.1f} s later all persons had a notice", flush=True)


def wait_until_idle(net):
    """All nodes share this machine's cores here: one that compacts takes from one that starts."""
    def used():
        return sum(cpu_seconds(process.pid) for process in net.processes.values())
    for _ in range(IDLE_TRIES):
        before = used()
        time.sleep(2)
        if used() - before < 0.2:
            return
    print("the nodes did not come to rest", flush=True)


def restart(net, name):
    net.kill(name)
    start = time.monotonic()
    net.start(name)
    seconds = time.monotonic() - start
    now, most = memory_mib(net.processes[name].pid)
    print(f"killed and restarted: {name} answers after {seconds:.1f} s, RAM {now} MiB (at most {most})", flush=True)


def compact(net, name, persons):
    """Rewrites a node's store; what is left of it."""
    net.kill(name)
    config = net.directory / "nodes" / name / "node.toml"
    done = net.run(net.programs.node, "--config", config, "--compact", timeout=3600)
    left = disk_bytes(net.data(name) / "store")
    net.start(name)
    print(f"{name}: {done.stdout.strip()}: {left / persons:.0f} bytes a policy", flush=True)


def bring_second_keys(net):
    """A revocation under tomorrow's keys makes each enrolment ask under two, as a renewal does."""
    net.cli("hospital-a-security", "gov", "propose", "--new-pseudonym-keys", "--reason", "measurement")
    proposal = net.cli("hospital-a-security", "gov", "list")["proposals"][0]["proposal"]
    for name in ("insurer-a", "insurer-b"):
        net.cli(f"{name}-security", "gov", "approve", proposal)
    day = network.bundles.today() + datetime.timedelta(days=1)
    network.wait_for("the keys", 60, lambda: str(day) in str(net.cli("insurer-a-compliance", "audit", "pseudonyms")["keys"]))
    product = net.cli("insurer-a-adjuster", "product", "register", *network.bundles.cover())["product"]
    policy = net.cli("insurer-a-adjuster", "policy", "enrol", "--product", product, "--from", day, "--to", day + datetime.timedelta(days=300),
                     "--person", "999999198001010018", "--no-attest")
    net.cli("bureau-officer", "consent", "revoke", policy["consents"][0], "--form", "1")


def enrol_by_requests(net, persons):
    listing = time.monotonic()
    loading = net.enrol_many(persons)
    print(f"the bureau took the lists of {persons} persons who agreed, one for each insurer, within "
          f"{time.monotonic() - listing:.1f} s", flush=True)
    summary = net.finish_load(loading, 60 + persons / 200)
    print(f"enrolled: {summary}", flush=True)
    network.check(summary["confirmed"] == persons, "persons of both lists are confirmed")


def run_watched(net, answer, progress, *arguments):
    """Runs a command of the registrar on a terminal, and prints its progress bar now and then. Returns its exit code and usage.
    Adds to `progress` the persons that are done, with the time."""
    terminal, other_end = pty.openpty()
    command = subprocess.Popen([net.programs.cli, "--profile", net.profile("insurer-a-registrar"), "--json", *arguments], stdout=answer, stderr=other_end)
    os.close(other_end)
    began = told = time.monotonic()
    try:
        while said := os.read(terminal, 4096).decode(errors="replace"):
            progress += [(int(done), time.monotonic()) for done in re.findall(r"% +(\d+)  \d+/s", said)]
            if "\033[K" not in said:
                print(said.strip(), flush=True)
            elif time.monotonic() > told + PROGRESS_S:
                told = time.monotonic()
                bar = " ".join(re.sub(r"\033\[K|\[[= ]*\]", "", said.split("\r")[-1]).split())
                print(f"{told - began:5.0f} s  {bar}; RAM of the nodes {[memory_mib(one.pid)[0] for one in net.processes.values()]} MiB, "
                      f"{shutil.disk_usage(net.root).free / 2**30:.1f} GiB of disk free", flush=True)
    except OSError:  # the command has closed the terminal
        pass
    os.close(terminal)
    _, status, usage = os.wait4(command.pid, 0)
    return os.waitstatus_to_exitcode(status), usage


def show_tenths(progress, persons):
    """The first tenth counts from the first answer, because the command checks the whole file before."""
    marks = [next(one for one in progress if one[0] >= persons * tenth // 10) for tenth in range(11)]
    rates = [round((end[0] - start[0]) / (end[1] - start[1])) for start, end in zip(marks, marks[1:]) if end[1] > start[1]]
    if len(rates) == 10:
        print(f"first tenth {rates[0]}/s, last tenth {rates[-1]}/s; all tenths: {rates}", flush=True)


def import_file(net, persons, what, *arguments):
    """Repeats an import that stops, as its user would; the time is that of all runs."""
    began, usages, progress = time.monotonic(), [], []
    for _ in range(IMPORT_TRIES):
        with (net.root / "answer.json").open("w+", encoding="utf-8") as answer:
            code, usage = run_watched(net, answer, progress, "policy", "import", *arguments)
            usages.append(usage)
            answer.seek(0)
            head = answer.readline()
            if head.startswith('{"checked"'):
                break
            print(f"the command stopped with {code}: {head}{answer.read(1000)}", flush=True)
    else:
        raise network.Failed("policy import does not come to its end")
    seconds, counts = time.monotonic() - began, json.loads(head + "]}")["counts"]
    print(f"{what} {persons} persons in {seconds:.1f} s, {persons / seconds:.0f}/s, runs: {len(usages)}; the command used at most "
          f"{max(one.ru_maxrss for one in usages) // 1024} MiB and {sum(one.ru_utime + one.ru_stime for one in usages):.1f} s of processor time; {counts}", flush=True)
    if len(usages) == 1 and progress and progress[-1][0] == persons:
        show_tenths(progress, persons)
    return counts


def enrol_from_file(net, persons):
    file, first = net.root / "city.csv", datetime.date(1950, 1, 1)
    with file.open("w", encoding="gb18030") as out:
        out.write("序号,姓名,身份证号,出生日期,区县,缴费方式\n")
        for i in range(persons):
            born = first + datetime.timedelta(i % 18_000)
            out.write(f"{i + 1},示例{i},{policy_import.number(f'{born:%Y%m%d}', 101 + i // 18_000)},{born},第{i % 10}区,现金\n")
    start = network.bundles.today() + datetime.timedelta(days=1)
    product = net.cli("insurer-a-adjuster", "product", "register", "--from", start, "--to", start)["product"]
    listing = time.monotonic()
    net.cli("bureau-officer", "consent", "agreed", file, "--grantee", net.institution("insurer-a"),
            "--to", start + datetime.timedelta(days=1200), timeout=3600)
    print(f"the bureau took the file of {file.stat().st_size / 2**20:.0f} MiB within {time.monotonic() - listing:.1f} s", flush=True)
    arguments = [file, "--product", product, "--from", str(start), "--to", str(start + datetime.timedelta(days=364))]
    network.check(import_file(net, persons, "checked", *arguments, "--check")["insured"] == persons, "all lines are good")
    counts = import_file(net, persons, "imported", *arguments)
    if counts["insured"] + counts["already"] != persons or counts["without_consent"] > 0:
        show(net, persons)
        raise network.Failed(f"all are insured and confirmed: {counts}")


def test(make, options):
    persons = PERSONS
    if JOINS:
        net = make()
        heights = max(1, persons // PERSONS_PER_SNAPSHOT_HEIGHT)
        for name in network.NODES:
            net.configure(name, snapshot_heights=heights, snapshot_gap_s=0)
    else:
        network.NODES[:] = FOUR
        net = make(institutions=[f"{name}:{name}:{kinds}:vote" for name, kinds in FOUR.items()])
    net.start()
    if options.keys == 2:
        bring_second_keys(net)
    (enrol_from_file if options.from_file else enrol_by_requests)(net, persons)
    show(net, persons)
    height, root = net.equal_roots(600)
    wait_until_told(net)
    network.READY_S = 900  # a slow restart is a result
    wait_until_idle(net)
    restart(net, "insurer-b")
    compact(net, "hospital-a", persons)
    print(f"height {height}, state root {root}")
    if JOINS:
        join.join_measured(net, persons)


if JOINS:
    sys.argv.remove("--join")
if "--persons" in sys.argv:
    at = sys.argv.index("--persons")
    PERSONS = int(sys.argv[at + 1])
    del sys.argv[at:at + 2]
network.main(test, keys=1, **{"from-file": 0})
