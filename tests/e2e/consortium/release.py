"""What released commits left behind works on: their networks open completely, every block of them is executed again to the
same header, and new claims are paid under old policies. Programs of 90ad32a run one chain together with today's."""

import datetime
import functools
import json
import pathlib
import shutil
import subprocess
import sys
import tarfile
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import evaluators
from support import insured_stays
from support import network
from support import shifted_clock

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[3] / "tools" / "demo"))
import bundles  # noqa: E402  the demonstration's own made-up stays

GOLDEN = pathlib.Path(__file__).resolve().parents[2] / "golden"
PERSONS = ["999999198504040046", "999999198806150011"]
ACROSS, ADJUSTER = "99999919910404004X", "insurer-b-adjuster"
YEAR = ["--from", bundles.today().isoformat(), "--to", (bundles.today() + datetime.timedelta(days=364)).isoformat()]


def unpack(net, archive):
    done = subprocess.run(["tar", "--zstd", "-xf", str(archive), "-C", str(net.root)], capture_output=True, text=True)
    network.check(done.returncode == 0, f"{archive.name}: {done.stderr}")


def start_stored(net, *names):
    """Their ports stand in the genesis, and another program may hold one for a moment."""
    for _ in range(10):
        try:
            return net.start(*names)
        except network.Failed as failed:
            time.sleep(3)
            names = [name for name in names if net.processes[name].poll() is not None]
            network.check(names, str(failed))
    raise network.Failed(f"the stored node does not start: {net.tail(names[0])}")


def unpack_network(net, commit, consensus):
    with tarfile.open(GOLDEN / f"release-{commit}" / f"{consensus}.tar.xz") as archive:
        archive.extractall(net.root / commit)
    return net.root / commit / consensus


def written_down(commit, consensus):
    return json.loads((GOLDEN / f"release-{commit}" / f"{consensus}.claims.json").read_text(encoding="utf-8"))


def open_network(net, name, known):
    """Checks the unpacked network in net.directory, and leaves its nodes running."""
    for node in network.NODES:
        config = net.directory / "nodes" / node / "node.toml"
        done = net.run(net.programs.node, "--config", config, "--reindex")
        network.check("the index is whole" in done.stdout + done.stderr, f"{name} {node}: {done.stdout}{done.stderr}")
        net.run(net.programs.cli, "audit", "verify-node", "--config", config)
    start_stored(net, "bureau")  # alone, so that no new block changes a claim
    expected = known["claims"]
    found = network.wait_for(f"{name}: the stored node answers", 60, lambda: answer(net, "bureau-auditor", "claim", "list"))["claims"]
    by_id = {claim["claim"]: claim for claim in found}
    for claim in expected:
        kept = {key: by_id.get(claim["claim"], {}).get(key) for key in claim}
        network.check(kept == claim, f"{name}: claim {claim['claim'][:12]} is {kept}, it was {claim}")
    network.check(len(found) == len(expected), f"{name}: {len(found)} claims, there were {len(expected)}")
    start_stored(net, *(node for node in network.NODES if node != "bureau"))
    recompute_payouts(net, name)


def answer(net, profile, *arguments):
    """None while the node cannot give it."""
    done = net.run(net.programs.cli, "--profile", net.profile(profile), "--json", *arguments, fine=None)
    return json.loads(done.stdout) if done.returncode == 0 else None


def stop_cleanly(net):
    codes = net.stop()
    network.check(set(codes.values()) == {0}, f"the nodes of {net.directory} end with {codes}")


def restore_old_backup(net, programs):
    """The local store is lost after the upgrade, and the only backup is that of the old program."""
    adjuster = "insurer-a-adjuster"
    net.directory = unpack_network(net, "91201db", "pbft")
    home = net.directory / "nodes" / "insurer-a"
    unpack(net, programs)
    net.run(net.root / "baolian", "backup", "--config", home / "node.toml", "--to", net.root / "backups")
    net.start("insurer-a")
    held = net.cli(adjuster, "policy", "manual-review")["policies"]
    net.stop()
    shutil.rmtree(home / "data" / "local")
    net.start("insurer-a")
    network.check(held and not net.cli(adjuster, "policy", "manual-review")["policies"], "a mark for manual review is lost")
    net.stop()
    net.run(net.programs.cli, "restore", next((net.root / "backups").glob("insurer-a-*")), "--missing", "--config", home / "node.toml")
    net.start("insurer-a")
    network.check(net.cli(adjuster, "policy", "manual-review")["policies"] == held, "the mark is back")
    network.check(not [text for text in net.status("insurer-a")["warnings"] if "made anew" in text], "and the warning is over")
    net.stop()


def go_back_to(net, ended_ms):
    """Sets the clocks to the minute after a stored network ended."""
    day = datetime.datetime.fromtimestamp(ended_ms / 1000, bundles.ZONE).date()
    bundles.today = lambda: day
    clock = shifted_clock.install(net.programs, net.root)
    clock.move(int(ended_ms / 1000 - time.time()) + 60)
    return clock


def return_to_network(net, commit, consensus, known):
    net.directory = unpack_network(net, commit, consensus)  # the one before has blocks of today
    net.genesis = net.directory / "genesis.json"
    return go_back_to(net, known["ended_ms"])


def continue_network(net, known):
    """A stay under an old policy is paid, an old letter is handed over, and a person uses a code of that time."""
    net.start()
    report = insured_stays.report(net, 50, known["insured"], [("surgery", 300.0, "A")])
    claim = report["claims"][0]["claim"]
    network.wait_for("a new claim under an old policy is paid", 60,
                     lambda: net.cli("insurer-a-adjuster", "claim", "show", claim)["state"] == "closed")
    use_letter_and_code(net, known)


def use_letter_and_code(net, known):
    waiting = net.cli("insurer-a-adjuster", "letter", "list")["letters"]
    network.check(waiting, "letters of that time wait")
    net.cli("insurer-a-adjuster", "letter", "deliver", waiting[0]["claim"])
    codes = net.root / "codes.txt"
    codes.write_text(f"{known['unused_code']['person']} {known['unused_code']['code']}\n", encoding="utf-8")
    product = net.cli("insurer-a-adjuster", "product", "register", *bundles.cover())["product"]
    enrolled = net.cli("insurer-a-adjuster", "policy", "enrol", "--product", product, *bundles.cover(), "--person",
                       known["unused_code"]["person"], "--codes", codes)
    network.check(enrolled["attested"], f"the code of that time counts: {enrolled}")
    net.equal_roots()


def claims_across_the_change(net):
    """Returns a claim that is paid and one that waits for an adjuster, of a person with a limit of 10,000.00."""
    net.enrol([ACROSS], "insurer-b", net.publish(bundles.product("full-indemnity") | {"payer_rank": 30}, "insurer-b"))
    out = []
    for number, diagnosis, state in ((60, None, "closed"), (61, ("O80.000", "顺产"), "in_review")):
        out.append(insured_stays.report(net, number, ACROSS, [("surgery", 6000.0, "A")], diagnosis)["claims"][0]["claim"])
        network.wait_for(f"the claim is {state}", 60, lambda state=state: net.cli(ADJUSTER, "claim", "show", out[-1])["state"] == state)
    return out


def correct_after_the_change(net, paid, undecided):
    for number, fine in ((60, (3,)), (61, (0,))):
        file = net.root / f"stay-{number}.json"
        stay = json.loads(file.read_text(encoding="utf-8").replace("6000.0", "5000.0").replace("O80.000", "K35.800"))
        file.write_text(json.dumps(stay), encoding="utf-8")
        net.cli("hospital-a-registrar", "discharge", file, fine=fine)
    network.wait_for("the paid claim keeps its rules", 60, lambda: (paid, "bill_corrected") in [
        (one["claim"], one["case"]) for one in net.cli(ADJUSTER, "claim", "cases")["cases"]])
    network.wait_for("the other one is decided", 60, lambda: net.cli(ADJUSTER, "claim", "show", undecided)["state"] in ("paid", "closed"))
    decided = net.cli(ADJUSTER, "claim", "explain", undecided)["decisions"][-1]
    network.check((decided["bill_version"], decided["payable_fen"]) == (2, 400000), f"the old payout counts in the year: {decided}")
    for claim in (paid, undecided):
        network.check(net.cli(ADJUSTER, "audit", "payout", claim, "--open")["holds"], "engines 3 and 4 recompute")


def change_to_version3(net, clock, known):
    """The old blocks stay, an old bill is known, and an old policy pays a stay under the new keys."""
    across = claims_across_the_change(net)
    checkpoint = net.root / "checkpoint.json"
    checkpoint.write_text(json.dumps(net.cli("bureau-compliance", "audit", "checkpoint")))
    evaluators.change_to_version3(net)
    evaluators.go_to(clock, bundles.today() + datetime.timedelta(days=1))
    again = net.cli("hospital-a-registrar", "discharge", net.root / "stay-50.json")["discharges"][0]
    network.check(again.get("repeated"), f"a bill from before the change: {again}")
    correct_after_the_change(net, *across)
    evaluators.pay(net, 51, known["insured"])
    network.check(net.cli("bureau-compliance", "audit", "checkpoint", checkpoint)["checkpoint"] == "same", "the old blocks stay")


def recompute_payouts(net, name):
    """Today's engine recomputes what the old one decided; each look at a bill is recorded, which takes the whole network."""
    recomputed = 0
    for insurer in ("insurer-a", "insurer-b"):
        ask = functools.partial(answer, net, f"{insurer}-compliance")
        for claim in network.wait_for(f"{name}: {insurer} answers", 60, functools.partial(ask, "claim", "list"))["claims"]:
            if claim["insurer"] != net.institution(insurer) or claim["state"] not in ("decided", "paid", "closed"):
                continue
            result = network.wait_for("the payout is recomputed", 60, functools.partial(ask, "audit", "payout", claim["claim"], "--open"))
            network.check(result["holds"] and result["decisions"], f"{name}: claim {claim['claim']}: {result}")
            recomputed += 1
    network.check(recomputed > 0, f"{name}: no claim was decided")
    print(f"{name}: {recomputed} claims recompute", flush=True)


def newest_header(net, node):
    return net.cli(f"{node}-compliance", "audit", "checkpoint")["header"]


def recognize_old_reports(net):
    old = insured_stays.OldReport(net, "hospital-b", 40, PERSONS[0])
    net.kill("hospital-b")
    del net.own_programs["hospital-b"]
    net.start("hospital-b")
    old.check_recognized()


def mixed_chain(make, data):
    """Two validators run the old program, two the new one. A header names its parent and the root of the state, so equal
    headers at one height are equal roots at every height below it."""
    net = make(options=network.old_chain(1))
    net.seal_for_old_programs(*network.NODES)
    unpack(net, data / "programs.tar.zst")
    old = next(net.root.rglob("baoliand"))
    for node in ("hospital-b", "insurer-b"):
        net.own_programs[node] = str(old)
    net.start()
    for insurer in ("insurer-a", "insurer-b"):
        product = net.cli(f"{insurer}-adjuster", "product", "register", *YEAR)["product"]
        net.cli(f"{insurer}-adjuster", "policy", "enrol", "--no-attest", "--product", product, *YEAR,
                *[part for person in PERSONS for part in ("--person", person)])
        for person in PERSONS:
            net.cli("bureau-officer", "consent", "give", "--person", person, "--grantee", net.institution(insurer),
                    "--purpose", "HPAYMT", "--class", "bill", "--form", "counter")
    for number, (hospital, person) in enumerate((hospital, person) for hospital in ("hospital-a", "hospital-b")
                                                for person in PERSONS):
        file = net.root / f"stay-{number}.json"
        stay = bundles.as_of_today(bundles.stay(number + 1, person, [("surgery", 4200.0, "A")]))
        file.write_text(json.dumps(stay), encoding="utf-8")
        report = net.cli(f"{hospital}-registrar", "discharge", file)["discharges"][0]
        network.check(len(report["claims"]) == 2, f"{hospital} files with both insurers: {report}")

    def all_opened():
        claims = net.cli("bureau-auditor", "claim", "list")["claims"]
        return len(claims) == 8 and all(claim["state"] != "filed" for claim in claims)

    network.wait_for("every insurer has its bills", 90, all_opened)
    net.equal_roots()

    recognize_old_reports(net)

    def one_header():
        headers = {node: newest_header(net, node) for node in network.NODES}
        same = len({json.dumps(header, sort_keys=True) for header in headers.values()}) == 1
        return headers if same else None

    network.wait_for("all nodes have one header", 60, one_header)


def test(make, options):
    data = pathlib.Path(options.data) / "release-90ad32a"
    if not data.is_dir():
        print(f"not run without the old programs in {data}: a chain of old and new nodes")
    elif network.old_programs_run(data / "programs.tar.zst"):
        mixed_chain(make, data)
    newer = pathlib.Path(options.data) / "release-91201db" / "programs.tar.zst"
    if network.old_programs_run(newer):
        restore_old_backup(make(), newer)
    for commit in ("90ad32a", "91201db"):
        for consensus in ("pbft", "raft"):
            net, known = make(), written_down(commit, consensus)
            net.directory = unpack_network(net, commit, consensus)
            open_network(net, f"{commit} {consensus}", known)
            stop_cleanly(net)
            if "ended_ms" in known and consensus == "pbft":
                net = make()
                clock = return_to_network(net, commit, consensus, known)
                continue_network(net, known)
                change_to_version3(net, clock, known)
    return 0


if __name__ == "__main__":
    network.main(test)
