"""Members and nodes change while the network works: an employee is enrolled and locked out, programs and most nodes get new
keys, a validator that lost its disk gets the blocks all the same, then a new key, and votes again; an institution leaves.
After every step a new claim is paid."""

import json
import pathlib
import shutil
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import insured_stays
from support import network
from support import operator_view as view
from support.paid_claims import Claims

SECURITY = ("hospital-a", "hospital-b", "insurer-a", "insurer-b")


WAITING = "nobody votes on this one"


def vote(net, proposal, voters):
    for name in voters:
        net.cli(f"{name}-security", "gov", "approve", proposal)


def open_proposal(net, by):
    found = [one for one in net.cli(f"{by}-security", "gov", "list")["proposals"]
             if one["outcome"] == "open" and one["reason"] != WAITING]
    network.check(len(found) == 1, f"one open proposal: {found}")
    return found[0]["proposal"]


def propose(net, by, voters, *options):
    """Proposed by one institution and approved by the others."""
    net.cli(f"{by}-security", "gov", "propose", "--reason", "a test", *options)
    vote(net, open_proposal(net, by), voters)


def change_members(net):
    files = net.root / "doctor-2"
    net.run(net.programs.cli, "--profile", net.profile("hospital-a-doctor"), "member", "new", files, "--role", "clinician")
    text = net.root / "record.txt"
    text.write_text("a made-up record", encoding="utf-8")
    put = [net.programs.cli, "--profile", f"{files}.json", "--json", "record", "put", "--person", "999999198806150011", text]
    early = net.run(*put, fine=(3,))
    network.check("no valid member" in early.stdout, f"not enrolled yet: {early.stdout}")
    done = net.cli("hospital-a-doctor", "member", "enrol", f"{files}.request.json", fine=(3,))
    network.check("role_not_allowed" in json.dumps(done), f"only security administrators enrol: {done}")
    net.cli("hospital-a-security", "member", "enrol", f"{files}.request.json", "--name", "Li Wei")
    net.run(*put)
    shown = net.run(net.programs.cli, "--profile", net.profile("hospital-a-security"), "member", "list").stdout
    network.check("Li Wei" in shown and "hospital-a-doctor" in shown and "no end" in shown, f"members have names: {shown}")
    for ending in (".json", ".keystore"):
        shutil.copy(f"{files}{ending}", f"{files}-old{ending}")
    old = pathlib.Path(f"{files}-old.json")
    old.write_text(old.read_text(encoding="utf-8").replace("doctor-2.keystore", "doctor-2-old.keystore"), encoding="utf-8")
    net.run(net.programs.cli, "--profile", f"{files}.json", "member", "new-keys", "--request", f"{files}.keys.json")
    net.cli("hospital-a-security", "member", "rotate-key", f"{files}.keys.json")
    net.run(net.programs.cli, "--profile", f"{files}.json", "member", "new-keys", "--finish")
    put_with_old_key = [old if part == f"{files}.json" else part for part in put]
    net.run(*put_with_old_key)  # for ten minutes
    net.cli("hospital-a-security", "member", "suspend", "Li Wei")
    net.run(*put_with_old_key, fine=(3,))
    locked_out = net.run(*put, fine=(3,))
    network.check("no valid member" in locked_out.stdout, f"suspended: {locked_out.stdout}")
    members = net.cli("hospital-a-security", "member", "list")["members"]
    program = next(one["member"] for one in members if one["program"])
    refused = net.cli("hospital-a-security", "member", "suspend", program, fine=(1, 2))
    network.check("cannot work without it" in refused["message"], f"no vote could bring it back: {refused}")
    last = next(one["member"] for one in net.cli("hospital-a-security", "member", "list")["members"]
                if "security_admin" in one["roles"])
    refused = net.cli("hospital-a-security", "member", "suspend", last, fine=(3,))
    network.check("last_security_admin" in json.dumps(refused), f"the last one stays: {refused}")


def renew_node(net, node, voters):
    """The same command for each step, as the manual says."""
    config = net.directory / "nodes" / node / "node.toml"

    def next_step():
        return net.cli(f"{node}-security", "gov", "renew-node", "--config", config, "--reason", "new keys")["step"]

    network.check([next_step(), next_step()] == ["proposed", "voting"], "proposed once")
    vote(net, open_proposal(net, node), voters)
    network.wait_for(f"{node} has its new key", 30, lambda: next_step() == "installed")
    net.run(net.programs.node, "--config", config, "--check-config")
    net.kill(node)
    net.start(node)
    network.wait_for(f"{node} works with its new key", 90, lambda: not any(
        one["duty"] == "syncs" for one in net.cli(f"{node}-security", "gov", "nodes")["nodes"]), every=0.5)
    network.wait_for(f"{node} votes again", 60, lambda: not any(
        "does not vote" in text for text in net.status(node)["warnings"]), every=0.5)


def renew_two_at_once(net, nodes):
    """Two of four validators that restart with new keys at the same time would end the network."""
    configs = {node: net.directory / "nodes" / node / "node.toml" for node in nodes}

    def next_step(node, fine=(0,)):
        return net.cli(f"{node}-security", "gov", "renew-node", "--config", configs[node], "--reason", "both", fine=fine)

    for node in nodes:
        network.check(next_step(node)["step"] == "proposed", "proposed")
        vote(net, open_proposal(net, node), [name for name in SECURITY if name != node][:2])
    network.wait_for("the chain has both keys", 30, lambda: sum(
        one["duty"] == "syncs" for one in net.cli("hospital-a-security", "gov", "nodes")["nodes"]) == 2)
    answers = {node: next_step(node, fine=(0, 2)) for node in nodes}
    later = [node for node in nodes if "restarts first" in answers[node].get("message", "")]
    network.check(len(later) == 1, f"one after the other: {answers}")
    for left, node in ((1, *(set(nodes) - set(later))), (0, *later)):
        network.wait_for(f"{node} may restart", 90,
                         lambda node=node: node not in later or next_step(node, fine=(0, 2)).get("step") == "installed")
        net.kill(node)
        net.start(node)
        network.wait_for(f"{node} votes with its new key", 90, lambda left=left: sum(
            one["duty"] == "syncs" for one in net.cli("bureau-security", "gov", "nodes")["nodes"]) == left, every=0.5)


def kill_one(net, node):
    """Once all others count the votes of all: with a second validator away, nobody could write."""
    network.wait_for("all validators vote", 90, lambda: all(
        net.status(one)["validators_voting"] == 4 for one in SECURITY), every=0.5)
    net.kill(node)
    # The node may have been the leader. During a long change of leader the others refuse writes.
    others = [one for one in SECURITY if one != node]
    network.wait_for("the others have a leader", 60, lambda: any(net.status(one)["is_primary"] for one in others) and all(
        net.status(one)["ready"] and net.status(one)["has_leader"] for one in others))


def lose_store(net, node):
    """Its chain begins anew and knows only keys that most of the others do not have any more."""
    kept = net.data(node) / "network-card.json"
    nodes = [one["node"] for one in net.cli("hospital-a-security", "gov", "nodes")["nodes"]]
    network.wait_for("the node keeps the present keys", 30,
                     lambda: kept.exists() and all(key in kept.read_text() for key in nodes), every=0.5)
    kill_one(net, node)
    shutil.rmtree(net.data(node) / "store")
    net.start(node)
    net.equal_roots()


def lose_newest_keystore(net, node, old, voters):
    """Only a copy from before the last new key is left. The others refuse it, so one of them proposes a new one."""
    config = net.directory / "nodes" / node / "node.toml"
    kill_one(net, node)
    shutil.copy(old, config.with_name("node.keystore"))
    file = net.root / "new-key.json"
    net.run(net.programs.cli, "gov", "renew-node", "--config", config, "--file", file)
    lost = next(one["node"] for one in net.cli("hospital-a-security", "gov", "nodes")["nodes"]
                if one["institution"] == net.institution(node))
    propose(net, "hospital-a", voters, "--file", file, "--replace", lost)
    net.run(net.programs.cli, "gov", "renew-node", "--config", config, "--finish", "--confirm")
    net.start(node)
    network.wait_for(f"{node} votes with its new key", 90, lambda: net.status(node)["role"] == "validator" and not any(
        "does not vote" in text for text in net.status(node)["warnings"]), every=0.5)


def finish_too_early(net, node, voters):
    """The keys are not taken before the chain has them. A node that was killed has its last blocks in its log only."""
    config = net.directory / "nodes" / node / "node.toml"
    net.cli(f"{node}-security", "gov", "renew-node", "--config", config)
    refused = net.run(net.programs.cli, "keys", "passphrase", config.with_name("node.keystore"), fine=(1,))
    network.check("new keys are under way" in refused.stderr, f"it would lock out the new keys: {refused.stderr}")
    finish = [net.programs.cli, "gov", "renew-node", "--config", config, "--finish"]
    net.kill(node)
    early = net.run(*finish, fine=(3,))
    network.check("does not have the new key" in early.stderr, f"not approved yet: {early.stderr}")
    net.start(node)
    vote(net, open_proposal(net, node), voters)
    network.wait_for("its own node knows the vote", 30, lambda: net.cli(f"{node}-security", "gov", "list")["proposals"][-1]
                     and not any(one["outcome"] == "open" for one in net.cli(f"{node}-security", "gov", "list")["proposals"]))
    net.kill(node)
    net.run(*finish)
    net.start(node)


def lose_disk(net, node):
    """Its institution goes on, without a vote, though most others have other keys than the blocks that it begins with."""
    kill_one(net, node)
    shutil.rmtree(net.data(node))
    net.accept_data_loss(node)
    config = net.directory / "nodes" / node / "node.toml"
    net.cli("hospital-a-system", "network", "card", net.root / "network.json")
    config.write_text(f'network_card = "{net.root / "network.json"}"\n' + config.read_text())
    net.start(node)
    network.wait_for("the node says that it does not vote", 60,
                     lambda: any("does not vote" in text for text in (net.status(node, quiet=True) or {}).get("warnings", [])))
    net.equal_roots()
    net.resume(node)


def wait_for_others(net):
    """With one of four validators away, the new key of another one could never vote."""
    config = net.directory / "nodes" / "hospital-a" / "node.toml"
    net.kill("insurer-b")
    refused = net.cli("hospital-a-security", "gov", "renew-node", "--config", config, fine=(2,))
    network.check("not connected" in refused["message"], f"the others must be there: {refused}")
    net.start("insurer-b")


def refuse_harmful_proposals(net):
    """A node that is named twice ended all validators with the next vote."""
    node = next(one["node"] for one in net.cli("hospital-a-security", "gov", "nodes")["nodes"] if one["duty"] == "votes")
    for options in (("--observer", node, "--remove-node", node), ("--move-node", f"{node}=::1:7100"),
                    ("--parameter", "transaction_weight_max=1"), ("--suspend", net.institution("hospital-b")) * 9,
                    ("--leave", net.institution("insurer-b"), "--remove", net.institution("insurer-b"))):
        refused = net.cli("hospital-a-security", "gov", "propose", *options, fine=(2,))
        network.check(refused["code"] == "bad_argument", f"{options}: {refused}")
    refused = net.cli("hospital-a-security", "gov", "propose", "--attestors", "hospital,clinic", fine=(2,))
    network.check("is called clinic" in refused["message"], f"commas separate the kinds: {refused}")


def refuse_harm_of_two(net):
    """Each of the two would leave voters."""
    def suspend(*names):
        return ["gov", "propose", "--reason", "a test", *(part for name in names for part in ("--suspend", net.institution(name)))]

    net.cli("hospital-a-security", *suspend("hospital-a", "hospital-b"))
    refused = net.cli("hospital-a-security", *suspend("insurer-a", "insurer-b"), fine=(2,))
    network.check("no institution could vote" in refused["message"], f"together they leave none: {refused}")
    net.cli("hospital-a-security", "gov", "withdraw", open_proposal(net, "hospital-a"))


def suspend_and_reinstate(net):
    """The node of a suspended institution follows the chain, but no claim can be filed there."""
    propose(net, "hospital-a", ("hospital-b", "insurer-a"), "--suspend", net.institution("bureau"))
    network.wait_for("it is not ready", 30, lambda: view.ask(net, "bureau", "/readyz")[0] == 503)
    told = view.ask(net, "bureau", "/readyz")[1]
    network.check("is suspended" in told["message"], f"it names the cause: {told}")
    doctor = net.run(net.programs.cli, "--profile", net.profile("bureau-system"), "node", "doctor", fine=None)
    network.check(doctor.returncode != 0 and "is suspended" in doctor.stdout, f"and so does the doctor: {doctor}")
    propose(net, "hospital-a", ("hospital-b", "insurer-a"), "--reinstate", net.institution("bureau"))
    network.wait_for("it is ready again", 30, lambda: view.ask(net, "bureau", "/readyz")[0] == 200)


def flood_of_proposals(net):
    before = net.cli("hospital-a-security", "gov", "list")["proposals"]
    of_bureau = [one for one in before if one["by"] == net.institution("bureau")]

    def flood(number, fine=(0,)):
        return net.cli("bureau-security", "gov", "propose", "--reason", "flood", "--parameter", f"insurer_pay_ms={86400000 + number}", fine=fine)

    for number in range(8 - len(of_bureau)):
        flood(number)
    further = [flood(8 + number, fine=(0, 3)) for number in range(len(of_bureau) + 1)]  # its earlier ones may have ended
    network.check("too_many_proposals" in further[-1].get("message", ""), "the chain takes eight open ones of one institution")


def replace_validator_once(net):
    """The chain would make both new keys validators. A renewal whose key was lost takes the first one back."""
    config = net.directory / "nodes" / "hospital-b" / "node.toml"
    lost = config.with_name("node.keystore.next")

    def nodes(duty):
        return [one for one in net.cli("hospital-a-security", "gov", "nodes")["nodes"] if one["duty"] == duty]

    first = net.cli("hospital-b-security", "gov", "renew-node", "--config", config)["node"]
    vote(net, open_proposal(net, "hospital-b"), ("hospital-a", "insurer-a"))
    old = network.wait_for("the chain has the key", 30, lambda: nodes("syncs"))[0]["replaces"]
    lost.unlink()
    file = net.root / "second-key.json"
    net.run(net.programs.cli, "gov", "renew-node", "--config", config, "--file", file)
    refused = net.cli("hospital-a-security", "gov", "propose", "--reason", "a test", "--file", file, "--replace", old, fine=(2,))
    network.check(f"--remove-node {first[2:14]}" in refused["message"], f"one place, one successor: {refused}")
    second = net.cli("hospital-b-security", "gov", "renew-node", "--config", config)["node"]
    vote(net, open_proposal(net, "hospital-b"), ("hospital-a", "insurer-a"))
    network.wait_for("the second key is the only successor", 30, lambda: [one["node"] for one in nodes("syncs")] == [second])
    propose(net, "hospital-a", ("hospital-b", "insurer-a"), "--remove-node", second)
    lost.unlink()


def shorten_transactions(net):
    """People and nodes sign for no longer than the chain permits, so another vote can change that back."""
    def present():
        return {one["name"]: one["value"] for one in net.cli("hospital-a-security", "gov", "parameters")["parameters"]}

    for value in (60_000, 600_000):
        net.cli("hospital-a-security", "gov", "propose", "--reason", "a test", "--parameter", f"transaction_expiry_max_ms={value}")
        proposals = net.cli("hospital-a-security", "gov", "list")["proposals"]
        proposal = next(one["proposal"] for one in proposals if one["outcome"] == "open")
        for name in ("hospital-b", "insurer-a", "insurer-b"):
            net.cli(f"{name}-security", "gov", "approve", proposal, fine=(0, 3))  # 3: decided already
        network.wait_for("the new value holds", 30, lambda: present()["transaction_expiry_max_ms"] == value)  # noqa: B023


def warn_of_names_in_use(net, institution):
    nodes = [one for one in net.cli("hospital-a-security", "gov", "nodes")["nodes"] if one["institution"] != institution]
    moved, other = nodes[0], nodes[-1]
    done = net.run(net.programs.cli, "--profile", net.profile("hospital-a-security"), "gov", "propose", "--rename",
                   f"{institution[:12]}={other['institution_name']}", "--move-node", f"{moved['node']}={other['address']}")
    network.check(f"is called {other['institution_name']} already" in done.stderr
                  and f"is reached at {other['address']} already" in done.stderr, f"two warnings: {done.stderr}")
    net.cli("hospital-a-security", "gov", "withdraw", open_proposal(net, "hospital-a"))


def rename(net):
    """Lists are found under the new name."""
    institution = net.institution("insurer-b")
    warn_of_names_in_use(net, institution)
    propose(net, "hospital-a", ("hospital-b", "insurer-a"), "--rename", f"{institution[:12]}=New Name")
    network.wait_for("the chain has the new name", 30, lambda: net.cli(
        "bureau-auditor", "audit", "payouts", "--insurer", "New Name", fine=(0, 1, 2)).get("code") != "not_found")


def leave_letter(net, person):
    """A claim of an insurer that leaves: it is closed, and its letter waits."""
    claim = insured_stays.report(net, 701, person, [("bed", 300.0, "A")])["claims"][0]["claim"]
    network.wait_for("the claim is closed", 60, lambda: net.cli("insurer-b-adjuster", "claim", "show", claim)["state"] == "closed")
    return claim


def refuse_lost_steps(net, claim):
    """A removed insurer can neither review a claim nor give its letter."""
    for step in (("claim", "request-review", claim, "--reference", "R-1"), ("letter", "deliver", claim),
                 ("claim", "supplement", claim, "--paper", net.root / "stay-701.json")):
        refused = net.cli("hospital-a-registrar", *step, fine=(3,))
        network.check("was removed from the network" in refused["message"], f"{step[:2]}: {refused}")


def warn_of_open_work(net, person):
    """Nobody can decide the claims of an institution that is removed."""
    net.kill("insurer-b")
    stay = insured_stays.report(net, 699, person, [("surgery", 4200.0, "A")])
    network.check(len(stay["claims"]) == 1, f"a leaving insurer still gets claims: {stay}")
    rows = {one["name"]: [one[what] for what in ("open_claims", "waiting_letters", "policies_in_force")]
            for one in net.cli("hospital-a-security", "gov", "list")["institutions"]}
    network.check(sorted(rows.values())[-2:] == [[0, 0, 0], [1, 1, 2]], f"work of the institution that leaves: {rows}")
    net.start("insurer-b")


def renew_programs(net, node):
    """Then the node starts with the keystore of an older backup, and gets new keys again."""
    config = net.directory / "nodes" / node / "node.toml"
    keystore, backup = config.with_name("node.keystore"), net.root / "backup.keystore"
    shutil.copy(keystore, backup)
    for is_restored in (False, True):
        if is_restored:
            net.kill(node)
            shutil.copy(backup, keystore)
            net.run(net.programs.node, "--config", config, "--check-config")
            net.start(node)
            warnings = net.status(node)["warnings"]
            network.check(any("renew-programs" in text for text in warnings), f"replaced keys: {warnings}")
        net.cli(f"{node}-security", "member", "renew-programs", "--config", config)
        net.kill(node)
        net.start(node)


def lose_block_of_renewal(net):
    """A kill right after the renewal can leave the node without the block that has its new keys. An older copy of the data does so for sure."""
    data, copy = net.data("bureau"), net.root / "bureau-data"
    net.kill("bureau")
    shutil.copytree(data, copy)
    net.start("bureau")
    net.cli("bureau-security", "member", "renew-programs", "--config", data.with_name("node.toml"))
    net.kill("bureau")
    shutil.rmtree(data)
    copy.rename(data)
    net.start("bureau")
    network.check("receiving blocks first" in net.tail("bureau", 30), "the node gets that block from the others")


def restart_late(net, person):
    """A bill that comes between the new keys and the restart is no wrong record."""
    config = net.directory / "nodes" / "insurer-b" / "node.toml"
    net.cli("insurer-b-security", "member", "renew-programs", "--config", config)
    stay = insured_stays.report(net, 698, person, [("surgery", 4200.0, "A")])
    view.wait_log(net, "insurer-b", "before this node is restarted with its new keys")
    net.kill("insurer-b")
    net.start("insurer-b")
    network.wait_for("the claim is decided after the restart", 60, lambda: net.cli(
        "insurer-b-adjuster", "claim", "show", stay["claims"][0]["claim"])["state"] == "closed")


def test(make, options):
    net = make()
    net.start()
    first = net.cli("hospital-a-security", "gov", "list")
    network.check(len(first["voters"]) == 4, f"four institutions vote before the first block: {first}")
    claims = Claims(net)
    claims.pay_one("at first")
    insured_there = "999999198806150029"
    insured_stays.insure(net, insured_there, insured_stays.publish(net, "full-indemnity", "insurer-b"), "insurer-b")
    insured_too = "999999198504040044"
    insured_stays.insure(net, insured_too, insured_stays.publish(net, "tyynb-demo-2026", "insurer-b"), "insurer-b")
    change_members(net)
    refuse_harmful_proposals(net)
    refuse_harm_of_two(net)
    replace_validator_once(net)
    shorten_transactions(net)
    rename(net)
    suspend_and_reinstate(net)
    renew_programs(net, "hospital-b")
    lose_block_of_renewal(net)
    restart_late(net, insured_there)
    net.cli("hospital-a-security", "gov", "propose", "--parameter", "insurer_pay_ms=86400000", "--reason", WAITING)
    old = net.root / "older.keystore"
    shutil.copy(net.directory / "nodes" / "insurer-a" / "node.keystore", old)
    for node in ("insurer-a", "insurer-b", "bureau"):
        renew_node(net, node, [name for name in SECURITY if name != node][:2 if node in SECURITY else 3])
    ended = next(one for one in net.cli("hospital-a-security", "gov", "list")["proposals"] if one["reason"] == WAITING)
    network.check((ended["outcome"], ended["expired_because"]) == ("expired", "the validators have changed since"),
                  f"nobody can vote on it any more: {ended}")
    renew_two_at_once(net, ("hospital-a", "insurer-b"))
    lose_store(net, "hospital-b")
    lose_newest_keystore(net, "insurer-a", old, ("hospital-b", "insurer-b"))
    claims.pay_one("new keys of most nodes")
    lose_disk(net, "hospital-b")
    claims.pay_one("a validator without a vote", hospital="hospital-b")
    finish_too_early(net, "hospital-b", ("hospital-a", "insurer-a"))
    network.wait_for("the node votes again", 90, lambda: net.status("hospital-b")["role"] == "validator" and not any(
        "does not vote" in text for text in net.status("hospital-b")["warnings"]), every=0.5)
    claims.pay_one("a validator has a new key")
    wait_for_others(net)
    unread = leave_letter(net, insured_too)
    propose(net, "hospital-a", ("hospital-b", "insurer-a"), "--leave", net.institution("insurer-b"))
    warn_of_open_work(net, insured_there)
    propose(net, "hospital-a", ("hospital-b", "insurer-a"), "--remove", net.institution("insurer-b"))
    network.wait_for("three validators are left", 60, lambda: net.status("hospital-a")["validators"] == 3)
    names = [one["institution"] for one in net.cli("bureau-auditor", "audit", "members")["institutions"]]
    network.check(net.institution("insurer-b") not in names, f"it has no members any more: {names}")
    claims.pay_one("an insurer left")
    refuse_lost_steps(net, unread)
    stay = insured_stays.report(net, 700, insured_there, [("surgery", 4200.0, "A")])
    network.check(not stay["claims"] and "removed from the network" in stay["message"], f"nobody could decide it: {stay}")
    network.wait_for("no node is connected with the removed one", 60,
                     lambda: not any(peer["connected"] for peer in net.status("insurer-b")["peers"]))
    status, told = view.ask(net, "insurer-b", "/readyz")
    network.check(status == 503 and "by proposal" in told["message"], f"it is not ready: {told}")
    print(f"the removed node: {told['message']}", flush=True)
    net.kill("insurer-b")
    config = net.directory / "nodes" / "insurer-b" / "node.toml"
    ended = net.run(net.programs.node, "--config", config, fine=(1,))
    network.check("removed from the network by proposal" in ended.stderr, f"after a restart as well: {ended.stderr}")
    last = net.run(net.programs.cli, "--profile", net.profile("hospital-a-security"), "gov", "propose", "--remove",
                   net.institution("bureau"), fine=None)
    network.check("is the last regulator" in last.stderr, f"a warning that no claim would be decided: {last.stderr}")
    flood_of_proposals(net)
    net.equal_roots()


network.main(test)
