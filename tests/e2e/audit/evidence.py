"""What a reader of evidence sees: a summary in his language, a row for each access, and a clear word about a file that was
changed or belongs to another chain. The second verifier agrees."""

import pathlib
import shutil
import subprocess
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import network

PERSON = "999999198806150011"
VERIFIER = pathlib.Path(__file__).resolve().parents[2] / "verifier" / "verify.mjs"
SUMMARY = ["Proved: ", "About: ", "Period: ", "Complete: ", "Not proved: "]


def verify(net, path, *options, fine=(0,), genesis=None):
    return net.run(net.programs.cli, "verify", path, "--genesis", genesis or net.genesis, *options, fine=fine).stdout


def read_record(net):
    file = net.root / "record.txt"
    file.write_text("a made-up record", encoding="utf-8")
    record = net.cli("hospital-a-doctor", "record", "put", "--person", PERSON, file)["record"]
    for _ in range(2):
        net.cli("hospital-a-doctor", "record", "read", record, "--purpose", "TREAT")
    return record


def check_newest_access(net, record):
    """Evidence has an access as soon as the access is acknowledged, also while its block is the newest one."""
    target = f"/v1/audit/evidence?kind=reads_of_record&id={record}&version=3"
    for reads in range(3, 8):
        height = net.cli("hospital-a-doctor", "record", "read", record, "--purpose", "TREAT")["height"]
        evidence, error = net.questions.ask(net.profile("hospital-a-compliance"), f"{target}&min_height={height}")
        network.check(error is None and len(evidence["facts"]) == reads, f"{reads} accesses: {error or evidence['words'][0]}")


def check_texts(net, path):
    lines = verify(net, path, "--language", "en").splitlines()
    network.check(all(line.startswith(begin) for line, begin in zip(lines, SUMMARY)), f"five lines first: {lines[:5]}")
    network.check(lines[0].endswith("2 in all."), f"two readings: {lines[0]}")
    network.check(lines[-1] == "VERIFIED", f"the last line: {lines[-1]}")
    chinese = verify(net, path, "--language", "zh")
    network.check(chinese.startswith("证明内容：") and "Proved" not in chinese, f"one language: {chinese[:300]}")
    network.check("[enforced]" in verify(net, path, "--language", "en", "--facts"), "--facts shows facts")
    page = net.root / "page.html"
    verify(net, path, "--output", page)
    network.check("<table>" in page.read_text(encoding="utf-8"), "a page with a table")


def check_full_disk(net, path):
    """An answer that does not fit on the disk is an error."""
    command = [str(net.programs.cli), "--profile", str(net.profile("bureau-compliance")), "--json"]
    for question in (["audit", "checkpoint"], ["audit", "--help"], ["verify", str(path), "--genesis", str(net.genesis)]):
        with open("/dev/full", "wb") as full:
            done = subprocess.run([*command, *question], stdout=full, stderr=subprocess.PIPE, text=True, timeout=60)
        network.check(done.returncode == 1 and "cannot be written" in done.stderr, f"{question}: {done.returncode} {done.stderr}")


def check_refusals(net, path):
    text = path.read_text(encoding="utf-8")
    saved = net.root / "saved.json"
    saved.write_bytes(b"\xef\xbb\xbf" + text.replace("\n", "\r\n").encode() + b"\r\n")
    answer = verify(net, saved, "--language", "en")
    network.check("What it shows matches its proofs" in answer and answer.endswith("VERIFIED\n"), f"an editor saved it: {answer}")
    half = net.root / "half.json"
    half.write_text(text[:len(text) // 2], encoding="utf-8")
    answer = verify(net, half, "--language", "en", fine=(5,))
    network.check(answer.startswith("This file is incomplete"), answer)
    changed = net.root / "changed.json"
    changed.write_text(text.replace('"purpose"', '"purposf"'), encoding="utf-8")
    page = net.root / "earlier-page.html"
    verify(net, path, "--output", page)
    answer = verify(net, changed, "--language", "en", "--output", page, fine=(5,))
    network.check(not page.exists(), "no page of an earlier file says that this one is right")
    verify(net, path, "--output", path, fine=(1, 2))
    verify(net, path)
    network.check(answer.startswith("This file was changed after it was made. Do not rely on it."), answer)
    other = net.root / "other"
    net.run(net.programs.cli, "network", "init", other, "--test-keystores", *network.SUITE_OPTION)
    answer = verify(net, path, "--language", "en", fine=(5,), genesis=other / "genesis.json")
    network.check(answer.startswith("This file does not belong to the chain of this genesis file."), answer)


def test(make, options):
    net = make()
    net.start()
    record = read_record(net)
    path = net.root / "evidence.json"
    net.cli("bureau-compliance", "record", "log", record, "--prove", path)
    check_texts(net, path)
    check_refusals(net, path)
    check_newest_access(net, record)
    check_full_disk(net, path)
    node = shutil.which("node")
    if node is None:
        print("node is not installed: the second verifier was not asked")
        return
    second = subprocess.run([node, str(VERIFIER), str(path), str(net.genesis)], capture_output=True, text=True, timeout=60)
    network.check(second.returncode == 0, f"the second verifier: {second.stdout}{second.stderr}")


network.main(test)
