"""A node after a gap or a damage: an unreadable row, a log that a power failure tore, blocks that a snapshot skipped."""

import datetime
import json
import os
import pathlib
import signal
import struct
import subprocess
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import adapters, evaluators
from support import network
from support.network import check
from insurance.policy_life import ADJUSTER, CLERK, EXAMPLE, FAILING, HOSPITAL, INSURER, OFFICER, Scene
from support.settlement_network import DAY_S, City, calendar

BUREAU_ERRANDS, DEATHS = 160, 126  # tables of local/
LOG_BLOCK, LOG_HEADER = 32_768, 7  # RocksDB's write-ahead log
# Never answers as long as a file exists.
HANGING = """import os, pathlib, sys, time
if pathlib.Path(sys.argv[1]).exists():
    pathlib.Path(sys.argv[1]).unlink()
    node = os.getppid()
    while os.getppid() == node:
        time.sleep(0.05)
    sys.exit(1)
os.execv(sys.executable, [sys.executable, *sys.argv[2:]])
"""


def stop(net, name):
    process = net.processes.pop(name)
    process.send_signal(signal.SIGTERM)
    check(process.wait(timeout=30) == 0, f"{name} stops")


def start(scene, name, *options):
    scene.net.start(name, options=options)
    scene.city.wait(f"{name} is ready", lambda: (scene.net.status(name, quiet=True) or {}).get("ready"))


def warnings(scene, name):
    return " ".join(scene.net.status(name)["warnings"])


def config(net, name):
    return net.directory / "nodes" / name / "node.toml"


def newest_log(folder):
    return max(folder.glob("*.log"))


def tear(log):
    """A record begins, and its other pages have not reached the disk."""
    left = LOG_BLOCK - log.stat().st_size % LOG_BLOCK - LOG_HEADER
    with log.open("ab") as file:
        file.write((struct.pack("<IHB", 1, min(left, 600), 1) + b"x" if left > 16 else b"") + bytes(4096))


def program_environment(scene):
    seen = scene.net.root / "environment"
    scene.net.configure("hospital-c", notice_program=json.dumps(["/bin/sh", "-c", f"env > '{seen}'"]))
    subprocess.run([scene.net.programs.cli, "port", "test", "notice", "--config", config(scene.net, "hospital-c"), "--person", scene.person()],
                   env=os.environ | {"CREDENTIALS_DIRECTORY": str(scene.net.root), "SMS_ACCOUNT": "7"}, capture_output=True, check=False)
    check("SMS_ACCOUNT=7" in seen.read_text() and "CREDENTIALS_DIRECTORY" not in seen.read_text(), "a program gets only ordinary variables")


def short_restart(scene):
    """The bureau is killed while it has a request, and no block follows."""
    person = scene.person()
    scene.open_accounts(person)
    scene.hang.touch()
    policy = scene.enrol([person], scene.family, "own_account")[0]
    scene.city.wait("the bureau has the request", lambda: not scene.hang.exists())
    scene.restart("bureau", meanwhile=lambda: None)
    scene.expect(policy, state="active")


def missed_enrolment(scene):
    """The insurer's node has not acted on the block that enrolled a policy."""
    net, person = scene.net, scene.person()
    scene.open_accounts(person)
    scene.failure.touch()
    policy = scene.enrol([person], scene.family, "own_account")[0]
    scene.bureau_warns("premium_program failed")
    height = net.status(INSURER)["certified_height"]
    stop(net, INSURER)
    check(evaluators.stolen(net, f"erase:{BUREAU_ERRANDS}", INSURER)["rows"] > 0, "the node had the policy in a row")
    (net.data(INSURER) / "agents.cursor").write_text(f"{height}\n")
    scene.restart("bureau", meanwhile=scene.failure.unlink)
    start(scene, INSURER)
    scene.expect(policy, state="active")
    check(scene.balance(person) == 5000, "the premium is debited once")


def snapshot(scene):
    """A policy ends and a consent is revoked in blocks that the bureau skips. At first it cannot fetch them."""
    net, payer, revoker = scene.net, scene.person(), scene.person()
    scene.open_accounts(payer)
    policy = scene.enrol([payer], scene.family, "own_account")[0]
    scene.expect(policy, state="active")
    consent = net.cli(OFFICER, "consent", "give", "--person", revoker, "--grantee", scene.insurer, "--to", "2030-12-31", "--form", "F-1")["consent"]
    ending = net.root / "ending.json"
    scene.policy("end", policy, "--reason", "request", "--form", "F-2", "--output", ending)
    scene.policy("approve", ending, profile=OFFICER)
    stop(net, "bureau")
    scene.policy("send", ending)
    net.cli(CLERK, "consent", "revoke", consent, "--form", "F-3")
    scene.expect(policy, state="refund_due")
    last = net.status(HOSPITAL)["certified_height"]

    def has_snapshots():
        net.cli(ADJUSTER, "product", "register", "--from", "2027-01-01", "--to", "2027-12-31")
        return all(any(one.name.isdigit() and int(one.name) > last for one in net.data(name).glob("snapshots/*")) for name in net.processes)

    scene.city.wait("the others have a newer snapshot", has_snapshots)
    archive = net.data("bureau") / "archive"
    archive.touch()
    start(scene, "bureau", "--join")
    scene.expect(policy, state="refunded")
    scene.city.wait("the bureau has begun with the snapshot", lambda: (net.status("bureau", quiet=True) or {}).get("base_height", 0) > last)
    check(scene.balance(payer) == 15000 and scene.notices("bureau", "revoked") == 0, "the premium is back without the skipped blocks")
    scene.restart("bureau", meanwhile=archive.unlink)
    scene.city.wait("the skipped blocks arrive", lambda: "are in archive/" in net.tail("bureau"))
    stop(net, "bureau")
    net.run(net.programs.node, "--config", config(net, "bureau"), "--reindex")
    start(scene, "bureau")
    scene.city.wait("the person learns of the revocation", lambda: scene.notices("bureau", "revoked") == 1)


def torn_logs(scene):
    net = scene.net
    policy = scene.enrol([scene.person() for _ in range(20)], scene.town)[0]
    net.kill(INSURER)
    for name in ("local", "store"):
        tear(newest_log(net.data(INSURER) / name))
    net.run(net.programs.cli, "audit", "verify-node", "--config", config(net, INSURER))
    start(scene, INSURER)
    check(scene.policy("list", "--person", scene.persons[-20])["policies"][0]["policy"] == policy, "the node works")
    check("local/" not in warnings(scene, INSURER), "it has lost nothing")


def old_files(scene):
    """Only a rewrite removes erased values from blob files."""
    stop(scene.net, INSURER)
    blobs = list((scene.net.data(INSURER) / "local").glob("*.blob"))
    check(blobs, "the node has blob files")
    os.utime(blobs[0], (blobs[0].stat().st_mtime + scene.days.clock.shift_s - 31 * DAY_S,) * 2)
    start(scene, INSURER)
    # In a small database, a compaction of RocksDB can take the files first. The node looks again after a day, or a start.
    stop(scene.net, INSURER)
    start(scene, INSURER)
    scene.city.wait("the files are written again", lambda: not any(one.exists() for one in blobs))


def damaged_log(scene):
    net = scene.net
    repair = [net.programs.node, "--config", config(net, INSURER), "--repair"]
    scene.policy("manual-review", scene.enrol([scene.person()], scene.town)[0], "--reason", "a dispute", profile=ADJUSTER)
    held = scene.policy("manual-review", profile=ADJUSTER)
    net.kill(INSURER)
    check("nothing was changed" in net.run(*repair).stdout, "a whole database needs no repair")
    log = newest_log(net.data(INSURER) / "local")
    left = LOG_BLOCK - log.stat().st_size % LOG_BLOCK
    damaged = log.read_bytes() + (bytes(left) if left < LOG_HEADER else b"") + struct.pack("<IHB", 1, 0, 1) + b"later commits"
    log.write_bytes(damaged)
    check("--repair" in net.run(*repair[:-1], fine=(1,)).stderr, "the start names the command")
    net.run(*repair)
    check([one.read_bytes() for one in net.data(INSURER).glob(f"old-files/local-*/{log.name}")] == [damaged], "a copy stays")
    net.start(INSURER)
    scene.city.wait("the node asks for a restore", lambda: "restore BACKUP --missing" in warnings(scene, INSURER))
    check(scene.policy("manual-review", profile=ADJUSTER)["policies"] == held["policies"] != [], "the rows from before the damage stay")
    net.resume(INSURER)


def unreadable_row(scene):
    """A person whose death cannot be read does not count as alive."""
    net, dead = scene.net, scene.person()
    policy = scene.enrol([dead], scene.family)[0]
    scene.by_officer("end", policy, "--reason", "death", "--last-day", scene.days.today.isoformat(), "--form", "S-1")
    stop(net, INSURER)
    stop(net, "bureau")  # its entry would replace the row
    check(evaluators.stolen(net, f"garble:{DEATHS}", INSURER) == {"rows": 1}, "the node has recorded one death")
    start(scene, INSURER)
    scene.refused("store_corrupt", "enrol", "--person", dead, "--product", scene.town, "--from", "2027-02-01", "--to", "2027-12-20")
    scene.city.wait("the node warns", lambda: "cannot be read" in warnings(scene, INSURER))
    start(scene, "bureau")
    scene.enrol([scene.person()], scene.town)


def use_accounts_program(scene):
    scene.hang = scene.net.root / "hang"
    command = [sys.executable, *(str(one) for one in (scene.file(HANGING), scene.hang, scene.file(FAILING), scene.failure, EXAMPLE, scene.database))]
    subprocess.run(command, input='{"action": "return", "premiums": []}', text=True, capture_output=True, check=True)
    scene.restart("bureau", meanwhile=lambda: scene.net.configure("bureau", premium_program=json.dumps(command)))


STORIES = [program_environment, short_restart, missed_enrolment, snapshot, torn_logs, old_files, unreadable_row, damaged_log]


def test(_make, options):
    with calendar(options, datetime.date(2026, 12, 22)) as days:
        city = City(options, 1, dict.fromkeys((HOSPITAL, "hospital-b", "hospital-c"), "hospital"))
        network.NODES[:] = city.nodes
        try:
            for name in city.nodes:
                city.net.configure(name, snapshot_heights=8, snapshot_gap_s=0)
            adapters.send_notices(city.net, "bureau")
            city.start()
            scene = Scene(city, days, options.data)
            use_accounts_program(scene)
            for story in STORIES:
                story(scene)
                print(f"{story.__name__}: ok", flush=True)
        except network.Failed:
            print(*(f"--- {name}\n{city.net.tail(name)}" for name in ("bureau", INSURER, HOSPITAL)), sep="\n")
            raise
        finally:
            city.close(options.keep)


if __name__ == "__main__":
    network.main(test)
