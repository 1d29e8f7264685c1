"""Time and memory of the largest files that people send: a bill of 10,000 items, 1,000 stays in one file, records of 25 MB.

    bench/large_files.py --node build/release/bin/baoliand --cli build/release/bin/baolian --load build/release/bin/baolian-load

Five nodes on this machine, nothing else at work. Memory is the hospital node's resident memory (VmRSS, VmHWM)."""
import base64
import json
import os
import pathlib
import subprocess
import sys
import time

ROOT = pathlib.Path(__file__).resolve().parents[1]
sys.path.insert(0, str(ROOT / "tests" / "e2e"))
from support import network  # noqa: E402
from support.insured_stays import many_stays  # noqa: E402
from support.network import bundles  # noqa: E402

PERSON = "999999198806150011"
HOSPITAL = "hospital-a"
RECORD_BYTES = 25_000_000
WAIT_S = 60


def one_bill(items):
    return bundles.as_of_today(bundles.stay(1, PERSON, [(f"item {i}", 1.25, "A") for i in range(items)]))


def dry_run(cli, file):
    """Seconds, and the command's largest resident memory in MiB."""
    begin = time.monotonic()
    process = subprocess.Popen([cli, "--json", "discharge", str(file), "--dry-run"], stdout=subprocess.DEVNULL)
    _, status, used = os.wait4(process.pid, 0)
    network.check(status == 0, f"the dry run of {file} failed")
    return time.monotonic() - begin, used.ru_maxrss / 1024


class Memory:
    def __init__(self, pid):
        self.folder = pathlib.Path("/proc") / str(pid)

    def mib(self, name):
        for line in (self.folder / "status").read_text().splitlines():
            if line.startswith(name + ":"):
                return int(line.split()[1]) / 1024
        raise network.Failed(f"no {name} of the node")

    def reset_peak(self):
        (self.folder / "clear_refs").write_text("5")


def measure(memory, what, work):
    memory.reset_peak()
    before = memory.mib("VmRSS")
    begin = time.monotonic()
    work()
    seconds = time.monotonic() - begin
    after, peak = memory.mib("VmRSS"), memory.mib("VmHWM")
    time.sleep(WAIT_S)
    print(f"{what}: {seconds:.2f} s; node {before:.0f} MiB before, {peak:.0f} at most, {after:.0f} after, "
          f"{memory.mib('VmRSS'):.0f} a minute later", flush=True)


def test(make, options):
    net = make()
    net.start()
    net.enrol([PERSON])
    memory = Memory(net.processes[HOSPITAL].pid)
    registrar = f"{HOSPITAL}-registrar"
    for name, bundle in (("a bill of 10,000 items", one_bill(10_000)), ("1,000 stays", many_stays([PERSON] * 1_000))):
        file = net.root / "large.json"
        file.write_text(json.dumps(bundle, ensure_ascii=False), encoding="utf-8")
        size = file.stat().st_size / 1e6
        seconds, mib = dry_run(options.cli, file)
        print(f"{name} ({size:.1f} MB), dry run: {seconds:.2f} s, {mib:.0f} MiB", flush=True)
        measure(memory, f"{name}, reported", lambda: net.cli(registrar, "discharge", file, timeout=600))

    content = base64.b64encode(os.urandom(RECORD_BYTES)).decode()
    body = {"person": {"value": PERSON}, "class": "document", "level": 3, "content_base64": content}
    records = []

    def write(count):
        for _ in range(count):
            status, answer = net.post(registrar, "/v1/records", body)
            network.check(status in (200, 201), f"a record: {status} {answer}")
            records.append(answer["record"])

    def read():
        output = net.root / "record"
        net.cli(f"{HOSPITAL}-doctor", "record", "read", records[0], "--output", output)
        network.check(output.stat().st_size == RECORD_BYTES, "the record is whole")

    measure(memory, "a record of 25 MB, written", lambda: write(1))
    measure(memory, "the same, read", read)
    measure(memory, "six more, one after the other", lambda: write(6))
    return 0


network.main(test)
