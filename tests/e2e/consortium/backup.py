"""Backups of running nodes: what the chain requires of an institution is counted, a lost vault is damage and comes back
from the backup, an observer that lost its disk goes on from its backup, and a backup never has the consensus log."""

import contextlib
import fcntl
import json
import pathlib
import shutil
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import insured_stays
from support import network
from support.network import bundles
from consortium.verify_node import Verifier, stop

PERSONS = ["999999198504040046", "999999198806150011", "999999199005050058"]
INSURER, HOSPITAL, OBSERVER = "insurer-a", "hospital-a", "bureau"


def pay_claims(net):
    """A paid claim of each person. Returns a backup of the insurer from before the first one."""
    product = net.publish(bundles.product("full-indemnity"), INSURER)
    for person in PERSONS:
        insured_stays.insure(net, person, product)
    older = backup(net, INSURER)
    claims = []
    for number, person in enumerate(PERSONS, start=1):
        file = net.root / f"stay-{number}.json"
        file.write_text(json.dumps(bundles.stay(number, person, [("surgery", 4200.0, "A")]), ensure_ascii=False),
                        encoding="utf-8")
        claims += [one["claim"] for one in
                   net.cli(f"{HOSPITAL}-registrar", "discharge", file)["discharges"][0]["claims"]]
    network.check(len(claims) == len(PERSONS), f"each stay has a claim: {claims}")
    for claim in claims:
        network.wait_for("the claim is paid", 60, lambda claim=claim: net.cli(
            f"{INSURER}-adjuster", "claim", "show", claim)["state"] == "closed")
    return older


def required(answer):
    return {(one["part"], one["directory"]): (one["required"], one["missing"]) for one in answer["required_files"]}


def check_all_whole(net):
    """Every node has what the chain requires of it. Stores are written after a pause."""
    for name in network.NODES:
        verifier = Verifier(net, name)
        network.wait_for(f"{name} is whole", 30, lambda v=verifier: v.run(code=0)["whole"], every=0.5)
        print(f"{name}: {required(verifier.whole())}", flush=True)
    parts = {part for part, _ in required(Verifier(net, INSURER).whole())}
    for part in ("records received from others", "decisions of own claims", "orders of paid decisions",
                 "persons of decided claims", "consent forms"):
        network.check(part in parts, f"{INSURER} must have {part}: {parts}")


def backup(net, name, *options, folder="backups", fine=(0,)):
    config = net.directory / "nodes" / name / "node.toml"
    done = net.run(net.programs.cli, "--json", "backup", "--config", config, "--to", net.root / folder / name,
                   *options, fine=fine)
    return json.loads(done.stdout)


def restore(net, made, *arguments, code=0):
    done = net.run(net.programs.cli, "--json", "restore", made["backup"], *arguments, fine=(code,))
    return json.loads(done.stdout) if done.stdout.strip() else {}


def back_up_by_request(net):
    """The node's own backup opens, and the node keeps the lock of its store."""
    network.check(net.post(f"{INSURER}-security", "/v1/backups/run", {})[1].get("code") == "rejected", "a node without backup_folder")
    status, started = net.post(f"{HOSPITAL}-system", "/v1/backups/run", {})
    network.check(status == 200 and started["running"], f"it starts: {started}")
    folder = net.root / "own-backups"
    network.wait_for("the node's own backup", 60, lambda: list(folder.glob("*Z")))
    answer = restore(net, {"backup": next(folder.glob("*Z"))}, "--check", "--passphrase-file", net.directory / "nodes" / HOSPITAL / "passphrase")
    network.check(answer["whole"] and answer["opened"], f"the node's own backup: {answer}")
    with open(net.data(HOSPITAL) / "local" / "LOCK", "r+b") as lock, contextlib.suppress(BlockingIOError):
        fcntl.lockf(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
        network.check(False, "the node has lost the lock of its store")


def lose_vault(net, made):
    """The trial of an administrator: a node without its vault was called whole."""
    victim = Verifier(net, HOSPITAL)
    stop(net, HOSPITAL)
    records = len(list((victim.data / "vault/records").glob("*.sealed")))
    shutil.rmtree(victim.data / "vault")
    answer = victim.run(code=5)
    missing = required(answer)[("records registered here", "vault/records")]
    # The source of each bill is in the vault too, and registered when its claim is filed.
    network.check(missing[0] == missing[1] == records, f"{records} records are missing: {answer['required_files']}")
    network.check(any(f["kind"] == "missing" and f["place"] == "vault/records/" for f in answer["findings"]),
                  f"a finding: {answer['findings']}")
    shown = victim.prints()
    network.check(shown.returncode == 5 and f"{records} of {records}" in shown.stdout
                  and "installed anew" in shown.stdout, shown.stdout)
    print(shown.stdout, flush=True)
    restored = restore(net, made, "--missing", "--config", victim.config)
    network.check(restored["files"] > records and not restored["damaged"], f"restored: {restored}")
    victim.whole()
    net.start(HOSPITAL)
    network.check(not net.status(HOSPITAL)["recovering"], "no row was lost")


def lose_openings(net, older):
    """An insurer's backup is older than its decisions: the regulator's node opens them, and the next claim is decided."""
    stop(net, INSURER)
    local = net.directory / "nodes" / INSURER / "data" / "local"
    shutil.rmtree(local)
    shutil.copytree(pathlib.Path(older["backup"]) / "data" / "local", local)
    net.start(INSURER)
    file = net.root / "stay-after.json"
    file.write_text(json.dumps(bundles.stay(9, PERSONS[0], [("surgery", 1300.0, "A")]), ensure_ascii=False), encoding="utf-8")
    claim = net.cli(f"{HOSPITAL}-registrar", "discharge", file)["discharges"][0]["claims"][0]["claim"]
    network.wait_for("the claim is paid", 60, lambda: net.cli(
        f"{INSURER}-adjuster", "claim", "show", claim)["state"] == "closed")
    # If the regulator's node had no connection to the hospital's yet, the insurer asks again after a minute.
    network.wait_for("the insurer has its openings again", 120,
                     lambda: not any("local/ lacks" in text for text in net.status(INSURER)["warnings"]), every=0.5)
    Verifier(net, INSURER).whole()
    payments = net.cli(f"{INSURER}-adjuster", "payment", "list")["payments"]
    network.check([(one["state"], bool(one["reference"])) for one in payments] == [("posted", False)] * 3 + [("posted", True)],
                  f"the list has the payments that were lost: {payments}")


def lose_store(net, policy, older):
    """The warning stays until a backup from before the loss brings the rows back, also those that staff can end."""
    config = net.directory / "nodes" / INSURER / "node.toml"

    def warnings():
        return [text for text in net.status(INSURER)["warnings"] if "was made anew" in text]

    net.cli(f"{INSURER}-adjuster", "policy", "manual-review", policy, "--reason", "a dispute")
    network.check("lacks sealed records" in backup(net, INSURER, fine=(1,))["message"], "the vault was lost since the last backup")
    before = backup(net, INSURER, folder="later-backups")
    stop(net, INSURER)
    shutil.rmtree(net.directory / "nodes" / INSURER / "data" / "local")
    net.start(INSURER)
    network.check(warnings(), "the node says what it lacks")
    file = net.root / "stay-after-loss.json"
    file.write_text(json.dumps(bundles.stay(11, PERSONS[0], [("surgery", 800.0, "A")]), ensure_ascii=False), encoding="utf-8")
    claim = net.cli(f"{HOSPITAL}-registrar", "discharge", file)["discharges"][0]["claims"][0]["claim"]

    def shown():
        return net.cli(f"{INSURER}-adjuster", "claim", "show", claim)

    network.wait_for("the bill is opened", 90, lambda: shown()["state"] == "opened")
    after = backup(net, INSURER, folder="backups-after-the-loss")
    for made, count in ((after, 1), (before, 0)):
        stop(net, INSURER)
        restore(net, made, "--missing", "--config", config)
        net.start(INSURER)
        network.check(len(warnings()) == count, f"{count} warnings after the restore of {made['backup']}: {warnings()}")
    held = net.cli(f"{INSURER}-adjuster", "policy", "manual-review")["policies"]
    network.check([one["policy"] for one in held] == [policy], f"staff still decides its claims: {held}")

    # Lost again. The first backups that somebody tries are too old, and from after the first loss.
    stop(net, INSURER)
    shutil.rmtree(net.directory / "nodes" / INSURER / "data" / "local")
    net.start(INSURER)
    for made, count in ((after, 1), (older, 0), (before, 0)):
        stop(net, INSURER)
        restore(net, made, "--missing", "--config", config)
        net.start(INSURER)
        network.check(len(warnings()) == count, f"{count} warnings after the restore of {made['backup']}: {warnings()}")
    network.check(net.cli(f"{INSURER}-adjuster", "policy", "manual-review")["policies"] == held, "the newest backup has the mark")
    status = net.status(INSURER)
    network.check(shown()["state"] == "opened" and status["recovering"] and "node resume" in str(status["warnings"]), "a restore does not end the task")
    network.check(net.cli(f"{INSURER}-registrar", "node", "resume", fine=None)["code"] == "not_authorized", "nor does another role")
    stopped = network.wait_for("the facts", 60, lambda: net.cli(f"{INSURER}-adjuster", "payment", "resume", fine=(1, 3)).get("task"))
    facts = {one["name"]: one for one in stopped["facts"]}
    network.check(facts["backup"]["at_ms"] and "enter_payees" in facts and "enter_bills" not in facts, f"what an insurer enters again: {facts}")
    net.resume(INSURER)
    again = net.cli(f"{INSURER}-adjuster", "payment", "resume", "--accept", stopped["fingerprint"])
    network.check(not again["was_paused"] and not net.status(INSURER)["recovering"], "an adjuster has ended it")
    network.wait_for("the program has decided nothing without the marks, so the claim goes to an adjuster", 60, lambda: shown()["state"] == "in_review")


def lose_payee(net):
    """A claim was decided after the last backup and not paid. The node finds its payee again and pays it."""
    data = net.directory / "nodes" / INSURER / "data"
    stop(net, INSURER)
    shutil.copytree(data / "local", net.root / "older-local")
    (data / "payment-service/delay_ms").write_text("600000")
    net.start(INSURER)
    file = net.root / "stay-unpaid.json"
    file.write_text(json.dumps(bundles.stay(10, PERSONS[1], [("surgery", 1700.0, "A")]), ensure_ascii=False), encoding="utf-8")
    claim = net.cli(f"{HOSPITAL}-registrar", "discharge", file)["discharges"][0]["claims"][0]["claim"]

    def state():
        return net.cli(f"{INSURER}-adjuster", "claim", "show", claim)["state"]

    network.wait_for("the claim is decided", 30, lambda: state() == "decided")
    stop(net, INSURER)
    for folder in ("local", "vault"):
        shutil.rmtree(data / folder)
    shutil.copytree(net.root / "older-local", data / "local")
    (data / "payment-service/delay_ms").unlink()
    net.start(INSURER)

    def own_tasks():  # the person's other claims with unpaid orders have one too
        return [one for one in net.cli(f"{INSURER}-adjuster", "task", "list", "--kind", "possible_death")["tasks"] if one["label"] == claim[:12]]

    task, = network.wait_for("the lost bill may have stated a death", 60, own_tasks)
    fingerprint = net.cli(f"{INSURER}-adjuster", "task", "show", task["id"])["fingerprint"]
    net.cli(f"{INSURER}-adjuster", "task", "answer", task["id"], "--accept", fingerprint, "--choice", "alive")
    network.wait_for("the claim is paid", 60, lambda: state() == "closed")


def lose_disk(net, made):
    """An observer: all of its files are gone, its backup and the other nodes bring everything back."""
    stop(net, OBSERVER)
    home = net.directory / "nodes" / OBSERVER
    passphrase = (home / "passphrase").read_text()
    shutil.rmtree(home)
    restored = restore(net, made, "--to", home)
    network.check(restored["needs_passphrase"] and not restored["is_validator"], f"restored: {restored}")
    network.check(not (home / "data/log").exists() and not (home / "data/store").exists(), "no votes, no chain")
    refused = net.run(net.programs.cli, "restore", made["backup"], "--to", home, fine=(1,))
    network.check("not empty" in refused.stderr, refused.stderr)
    (home / "passphrase").write_text(passphrase)
    net.start(OBSERVER, options=["--join"])
    net.equal_roots()
    printed = net.run(net.programs.cli, "--profile", net.profile(f"{OBSERVER}-auditor"), "node", "status").stdout
    network.check("state       recovering" in printed, printed)
    net.resume(OBSERVER)
    verifier = Verifier(net, OBSERVER)
    network.wait_for("the observer is whole", 30, lambda: verifier.run(code=0)["whole"], every=0.5)


def test(make, _):
    net = make()
    net.configure(HOSPITAL, backup_folder=json.dumps(str(net.root / "own-backups")))
    net.start()
    older = pay_claims(net)
    check_all_whole(net)
    back_up_by_request(net)

    code = net.root / "code.txt"
    code.write_text(net.cli("bureau-officer", "consent", "authorize", "--person", PERSONS[0], "--grantee", net.institution("insurer-b"),
                            "--to", "2099-12-31")["code"], encoding="utf-8")
    load = net.load("--clients", 4, "--count", 200, "--give-up-s", 120)
    made = {name: backup(net, name) for name in (HOSPITAL, INSURER, OBSERVER)}
    net.finish_load(load, 200)
    for name, one in made.items():
        passphrase = net.directory / "nodes" / name / "passphrase"
        answer = restore(net, one, "--check", "--passphrase-file", passphrase)
        network.check(answer["whole"] and answer["opened"], f"the backup of {name}: {answer}")
        network.check(not list((net.root / "backups" / name).glob("*/data/log")), "no consensus log")
    made[HOSPITAL] = backup(net, HOSPITAL)
    network.check(made[HOSPITAL]["earlier"] and made[HOSPITAL]["files"] > 0, f"incremental: {made[HOSPITAL]}")
    print(f"backups: {made}", flush=True)

    lose_vault(net, made[HOSPITAL])
    lose_openings(net, older)
    lose_payee(net)
    claims = net.cli(f"{INSURER}-adjuster", "claim", "list")["claims"]
    lose_store(net, claims[0]["policy"], older)
    lose_disk(net, made[OBSERVER])
    given = net.cli("insurer-b-registrar", "consent", "give", "--person", PERSONS[0], "--grantee", net.institution("insurer-b"),
                    "--code-file", code, fine=(3,))
    network.check("never given out" in given["message"], f"a code of the backup may have been used since: {given}")
    net.equal_roots()


if __name__ == "__main__":
    network.main(test)
