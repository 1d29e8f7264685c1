"""A node says "ready" only if it gets pseudonyms, and raises an alarm only for nodes that it needs. A wrong clock removes no
backup, a lost store is noticed, and rights can be withdrawn on a full disk."""

import datetime
import itertools
import json
import pathlib
import shutil
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import evaluators as steps
from support import insured_stays
from support import network
from support import operator_view as view
from support import shifted_clock
from support.network import bundles, check, wait_for
from support.phone import Phone
from consortium.verify_node import Verifier

# One validator, so that any other node can be stopped.
INSTITUTIONS = ["hospital-a:A Hospital:hospital:vote", "hospital-b:B Hospital:hospital:observe", "insurer-a:A Insurer:insurer:observe",
                "insurer-b:B Insurer:insurer:observe", "bureau:Bureau:medical_insurance+regulator:observe"]
LIMIT = 12
NUMBERS = (f"99999919750312{number:04}" for number in itertools.count(1))
PATIENT, OTHER = itertools.islice(NUMBERS, 2)
DAY_S = 86_400


def config_of(net, node):
    return net.directory / "nodes" / node / "node.toml"


def backup(net, node, *options, fine=(0,)):
    return net.cli(f"{node}-system", "backup", "--config", config_of(net, node), "--to", net.root / "backups" / node, *options, fine=fine)


def backup_finding(net, node):
    return next(one for one in net.cli(f"{node}-system", "node", "doctor", fine=(0, 1))["findings"] if one["subject"] == "backup")


def wait_for_reason(net, node, reason):
    wait_for(f"{node} says {reason}", 30, lambda: view.ask(net, node, "/readyz")[1]["reason"] == reason)


def wait_for_peer(net, node, name, answers, needed_as):
    wait_for(f"{node} sees {name} as {needed_as}", 30, lambda: [(answers, needed_as)] == [
        (peer["answers"], peer["needed_as"]) for peer in net.status(node)["peers"] if peer["name"] == name])


def sample(net, node, name, label=""):
    return next(value for key, value in view.metrics(net, node)[1].items() if key.split("{")[0] == name and label in key)


def stop_partner(net):
    steps.stop(net, "insurer-a")
    wait_for_peer(net, "hospital-a", "A Insurer", False, None)
    peers = view.doctor(net, "hospital-a")[1]["peers"]
    check(peers["ok"] and "does not need" in peers["found"], f"an insurer without claims is no alarm: {peers}")
    report = insured_stays.report(net, 1, PATIENT, steps.BILL)
    wait_for_peer(net, "hospital-a", "A Insurer", False, "partner")
    peers = view.doctor(net, "hospital-a")[1]["peers"]
    check(not peers["ok"] and "A Insurer" in peers["found"], f"with a waiting claim it is one: {peers}")
    check(view.doctor(net, "hospital-b")[1]["peers"]["ok"], "but not at another hospital")
    check([sample(net, node, "baolian_peer_needed", "A Insurer") for node in ("hospital-a", "hospital-b")] == [1, 0], "the metric")
    net.start("insurer-a")
    steps.wait_until_paid(net, report)
    wait_for_peer(net, "hospital-a", "A Insurer", True, None)


def back_up_key_parts(net):
    found = backup_finding(net, "hospital-b")
    check(not found["ok"] and "key parts" in found["found"], f"an evaluator without a backup: {found}")
    check(sample(net, "hospital-b", "baolian_backup_lacks_key_parts") == 1, "the metric says it")
    check(not backup_finding(net, "insurer-a")["ok"], "every other node needs a backup too")
    made = backup(net, "hospital-b")
    net.cli("hospital-b-system", "restore", made["backup"], "--check")
    check(backup_finding(net, "hospital-b")["ok"] and sample(net, "hospital-b", "baolian_backup_lacks_key_parts") == 0, "with a backup")
    net.kill("hospital-b")
    net.run(net.programs.cli, "keys", "replace-storage", "--config", net.data("hospital-b").parent / "node.toml")
    net.start("hospital-b")
    check(not backup_finding(net, "hospital-b")["ok"], "that backup lacks the new storage key")
    made = backup(net, "hospital-b")
    return made


def back_up_under_wrong_clock(net):
    node = "insurer-b"
    first = [pathlib.Path(backup(net, node)["backup"]) for _ in range(3)]
    clock = shifted_clock.install(net.programs, net.root)  # the running nodes keep their clock
    clock.move(40 * DAY_S, pause=0)
    made = backup(net, node, "--keep-days", 35)
    clock.move(-40 * DAY_S, pause=0)
    check(not made["removed"] and len(made["kept"]) == 3 and all(one.exists() for one in first), f"no backup is removed: {made}")
    found = backup_finding(net, node)
    check(not found["ok"] and "future" in found["found"], f"its time is a problem: {found}")

    def back_up_after(ages):
        for folder, days in zip(first, ages, strict=True):
            info = json.loads((folder / "backup.json").read_text())
            then = net.status(node)["time_ms"] - days * 1000 * DAY_S
            (folder / "backup.json").write_text(json.dumps(info | {"finished_ms": then, "block_time_ms": then}))
        return backup(net, node, "--keep-days", 35)

    made = back_up_after((42, 41, 40))
    check(not made["removed"] and len(made["kept"]) == 3, f"nor if the time of the chain has jumped too: {made}")
    shutil.rmtree(made["backup"])
    made = back_up_after((160, 120, 80))
    check(made["removed"] == [first[0].name] and len(made["kept"]) == 2, f"of old backups the newest two stay: {made}")
    check(backup_finding(net, node)["ok"], "a further backup ends the problem")
    check(sample(net, node, "baolian_backup_timestamp_seconds") * 1000 <= net.status(node)["time_ms"], "and the metric has its time")


def lose_evaluators(net, made):
    steps.stop(net, "bureau")
    wait_for("a warning", 30, lambda: steps.warns(net, "insurer-a", "one key holder is missing", "Bureau"))
    check(view.ask(net, "hospital-a", "/readyz")[0] == 200 and sample(net, "hospital-a", "baolian_warnings") > 0, "two suffice")
    steps.stop(net, "hospital-b")
    wait_for_reason(net, "hospital-a", "no_evaluators")
    found = view.doctor(net, "hospital-a")[1]
    check(view.ask(net, "hospital-a", "/readyz")[0] == 503 and not found["claims"]["ok"] and "B Hospital" in found["evaluators"]["found"],
          f"one does not: {found}")
    check([sample(net, "hospital-a", f"baolian_{name}") for name in ("ready", "pseudonyms_available", "evaluators_answering")] == [0, 0, 1],
          "the metrics")

    shutil.rmtree(net.data("hospital-b") / "local")
    net.start("hospital-b")
    for node in ("hospital-a", "insurer-a"):
        wait_for(f"{node} knows that a connected evaluator cannot answer", 30,
                 lambda node=node: "B Hospital (lacks key parts)" in net.status(node)["evaluators_missing"])
        check(not net.status(node)["ready"], "so it is not ready")
    net.start("bureau")
    wait_for("all three answer", 30, lambda: net.status("hospital-a")["evaluators_answering"] == 3)
    wait_for_reason(net, "hospital-a", "ok")
    lost = net.cli("hospital-b-compliance", "audit", "pseudonyms")["uncounted"]
    check([one["from_ms"] for one in lost] == [None], f"the counts were lost: {lost}")
    check(not net.cli("bureau-compliance", "audit", "pseudonyms")["uncounted"], "a stop loses none")

    refused = backup(net, "hospital-b", "--keep-days", 1, fine=(1,))
    check("made anew" in refused["message"], f"the backup notices the new store: {refused}")
    steps.stop(net, "hospital-b")
    net.cli("hospital-b-system", "restore", made["backup"], "--missing", "--config", config_of(net, "hospital-b"))
    net.start("hospital-b")
    backup(net, "hospital-b")


def restore(net, node, made):
    steps.stop(net, node)
    shutil.rmtree(config_of(net, node).parent)
    net.cli(f"{node}-system", "restore", made["backup"], "--to", config_of(net, node).parent)
    net.start(node)
    net.equal_roots()


def restore_older_backups(net):
    made = {node: backup(net, node, "--with-passphrase") for node in ("insurer-a", "bureau")}
    steps.pay(net, 2, OTHER)
    for node, one in made.items():
        restore(net, node, one)
    [lost] = net.cli("bureau-compliance", "audit", "pseudonyms")["uncounted"]
    check(0 < lost["from_ms"] < lost["to_ms"], f"the counts since the backup are named: {lost}")
    steps.stop(net, "insurer-a")
    shown = Verifier(net, "insurer-a").prints().stdout
    check("`baolian record request RECORD`" in shown and "received from others are missing" not in shown,
          f"a bill that came after the backup is no damage: {shown}")


def withdraw_on_full_disk(net):
    security, officer = "bureau-security", "bureau-officer"
    consents = [steps.consent_to_hospital(net, person) for person in (PATIENT, OTHER)]
    phone = Phone(net, officer).admit(PATIENT).register()
    responsible = json.loads(net.profile(security).read_text())["member"]
    net.cli(security, "member", "new", net.root / "watch", "--role", "data_officer", "--program", "Watch 1", "--responsible", responsible)
    net.cli(security, "member", "enrol", net.root / "watch.request.json")
    token = net.cli(security, "token", "new", "watch", "--route", "GET /v1/status", "--network", "127.0.0.1",
                    "--to", bundles.today() + datetime.timedelta(days=30))["id"]
    steps.stop(net, "bureau")
    net.configure("bureau", disk_reserve_mib=100_000_000)
    net.start("bureau")
    wait_for_reason(net, "bureau", "disk_full")
    files = net.directory / "profiles" / "new-auditor"
    net.cli("bureau-auditor", "member", "new", files, "--role", "auditor")
    refused = net.cli(security, "member", "enrol", f"{files}.request.json", fine=None)
    check(refused.get("code") == "disk_full", f"no new right is given: {refused}")
    phone.write(phone.ask(f"consents/{consents[0]}/revoke", {})["to_sign"])
    net.cli(officer, "consent", "revoke", consents[1], "--form", "form-2")
    check(net.cli(officer, "phone", "remove", "--person", PATIENT, "--form", "8")["removed"] > 0, "the phone ends")
    net.cli(security, "token", "end", token)
    net.cli("bureau-auditor", "member", "new-keys", "--request", f"{files}.keys.json")
    net.cli(security, "member", "rotate-key", f"{files}.keys.json", "--stolen")
    net.cli("bureau-auditor", "node", "status", fine=(3,))
    net.cli(security, "member", "suspend", officer)
    net.cli(officer, "node", "status", fine=(3,))


def reach_limit(net):
    for person in itertools.islice(NUMBERS, LIMIT + 1):
        answer = steps.put_record(net, person, "hospital-b", fine=None)
    check("limit" in answer["message"], f"more persons than a day allows: {answer}")
    wait_for_reason(net, "hospital-b", "no_evaluators")
    check("pseudonyms_a_day" in net.status("hospital-b")["evaluators_missing"] and net.status("hospital-a")["ready"], "only there")


def test(make, _options):
    net = make(institutions=INSTITUTIONS, parameters=[f"pseudonyms_a_day={LIMIT}"],
               options=["--evaluators", "bureau,hospital-a,hospital-b"])
    view.give_metrics(net, *network.NODES)
    net.start("hospital-a", "bureau")
    wait_for_reason(net, "hospital-a", "no_evaluators")  # the first keys need all three
    net.start("hospital-b", "insurer-a", "insurer-b")
    for node in network.NODES:
        wait_for_reason(net, node, "ok")
    net.enrol([PATIENT, OTHER], product=insured_stays.publish(net, "full-indemnity"))
    stop_partner(net)
    made = back_up_key_parts(net)
    back_up_under_wrong_clock(net)
    lose_evaluators(net, made)
    restore_older_backups(net)
    withdraw_on_full_disk(net)
    reach_limit(net)


network.main(test)
