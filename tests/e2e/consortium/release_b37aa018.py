"""The network that commit b37aa018 left behind opens completely, and that commit's programs work with today's: as peers on one
chain, and as clients. The network and the programs are in the shared test data."""

import datetime
import json
import pathlib
import sys
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import log_senders
from support import network
from consortium import release
from consortium import release_version3
from support.network import bundles, check

OLD_NODES = ("hospital-b", "insurer-b")
# The stored network has insured the persons of the examples.
PERSONS = {"hospital-a": "999999199005050058", "hospital-b": "999999197003030038"}


def stored(data, name):
    return json.loads((data / f"pbft.{name}.json").read_text(encoding="utf-8"))


def unpack_network(make, data):
    """With the clocks a little after its last claim."""
    net = make()
    release.unpack(net, data / "pbft.tar.zst")
    net.directory = net.root / "net"
    net.genesis = net.directory / "genesis.json"
    ended_ms = max(claim["filed_ms"] for claim in stored(data, "claims")["claims"]) + 600_000
    release.go_back_to(net, ended_ms)
    return net


def open_completely(net, data):
    release.open_network(net, data.name, stored(data, "claims"))
    known = stored(data, "amounts")["claims"]
    found = net.cli("insurer-a-adjuster", "claim", "list", "--amounts")["claims"]
    found = [one for one in found if one["insurer"] == net.institution("insurer-a")]
    check(release_version3.as_far_as_known(found, known) == known, f"the amounts are {found}, they were {known}")
    release.stop_cleanly(net)


class Client:
    """One of the two command lines."""

    def __init__(self, net, program):
        self.net, self.program = net, program

    def __call__(self, profile, *arguments):
        self.net.equal_roots()
        return json.loads(self.net.run(self.program, "--profile", self.net.profile(profile), "--json", *arguments).stdout)

    def settle(self, hospital, amount):
        """The first call for a hospital reports its stay, a later one corrects it. Returns the split."""
        file = self.net.root / "bill.json"
        number = 7000 + list(PERSONS).index(hospital)
        file.write_text(json.dumps(bundles.stay(number, PERSONS[hospital], [("surgery", amount, "A")])), encoding="utf-8")
        split = self(f"{hospital}-registrar", "counter", "settle", file, "--wait-ms", 30000)
        paid = [one["pays_fen"] for one in split["payers"]]
        check(paid == [1_000_000, amount * 100 - 1_000_000], f"the first insurer pays its limit, the second one the rest: {split}")
        self(f"{hospital}-registrar", "counter", "leave", split["stay"])
        return split

    def prove(self, profile, claim, verifiers, *options):
        file = self.net.root / f"evidence-{time.monotonic_ns()}.json"
        self(profile, "audit", "log", "--kind", "claim", "--id", claim, "--prove", file, *options)
        for program in verifiers:
            self.net.run(program, "verify", file, "--genesis", self.net.genesis)


def send_logs(client: Client, *numbers: int) -> list[tuple[int, int, int | None]]:
    """Logs in which the two nodes see different readers, kinds and ids. Returns new, repeated and missing lines of each."""
    day = str(bundles.today() - datetime.timedelta(days=1))
    xml, event = ((log_senders.EXAMPLES / name).read_text().replace("2026-12-14", day) for name in ("audit_message.xml", "audit_event.json"))
    xml = xml.replace("\n", "").replace("110106", "110102").replace(
        "<ActiveP", '<ActiveParticipant UserID="viewer"><RoleIDCode code="110153"/></ActiveParticipant><ActiveP')
    logs = {"old-syslog": "".join(f'<85>1 - host app - - [meta sequenceId="{n}"] {xml}\n' for n in numbers),
            "old-fhir": event.replace('ZY2041"', '5", "identifier": {"value": "1001"}'),
            "old-table": f'time,reader,住院号,状态,text\n{day} 08:00,a,1001,成功,"x\r\ny\u3000，z"\n{day} 08:00,a,1002,成功,'}
    client("hospital-b-registrar", "access", "patients", log_senders.write(client.net, "ids.csv", f"住院号,number\n1001,{PERSONS['hospital-b']}"))
    answers = [client("hospital-b-registrar", "access", "send", log_senders.write(client.net, name, text), "--system", name)
               for name, text in logs.items()]
    return [(one["accesses"] + one["unassigned"], one["repeated"], one["missing"]) for one in answers]


def vote_beside_old_node(net):
    net.kill("insurer-b")
    net.own_programs = {"insurer-b": net.root / "baoliand"}
    release.start_stored(net, "insurer-b")
    check("lacks the chain's protocol" not in str(net.status("hospital-a")["warnings"]), "the old release has version 3")
    net.cli("hospital-a-security", "gov", "propose", "--protocol-version", 4, "--confirm")
    for voter in ("hospital-b", "insurer-a"):
        net.equal_roots()
        proposal, = (one["proposal"] for one in net.cli(f"{voter}-security", "gov", "list")["proposals"] if one["outcome"] == "open")
        net.cli(f"{voter}-security", "gov", "approve", proposal, "--confirm")
    network.wait_for("the warning", 60, lambda: "lacks the chain's protocol" in str(net.status("hospital-a")["warnings"]))
    release.stop_cleanly(net)


def run_together(net, data):
    release.unpack(net, data / "programs.tar.zst")
    net.own_programs = {node: net.root / "baoliand" for node in OLD_NODES}
    release.start_stored(net, *network.NODES)
    old, new = Client(net, net.root / "baolian"), Client(net, net.programs.cli)
    for rank, insurer in enumerate(("insurer-a", "insurer-b"), 30):
        net.enrol(list(PERSONS.values()), insurer, net.publish(bundles.product("full-indemnity") | {"payer_rank": rank}, insurer))
    for amount in (15_000, 14_000):
        splits = [old.settle("hospital-a", amount), new.settle("hospital-b", amount)]
    old.prove("hospital-a-compliance", splits[0]["payers"][0]["claim"], (old.program, new.program))
    new.prove("hospital-a-compliance", splits[0]["payers"][0]["claim"], (old.program,), "--evidence-version", 3)
    new.prove("hospital-b-compliance", splits[1]["payers"][0]["claim"], (old.program, new.program))  # an old node answers
    check(send_logs(new, 1, 3) == [(2, 0, 1), (1, 0, None), (2, 0, None)], "an old node takes the logs")
    refusal = net.cli("hospital-a-security", "gov", "propose", "--protocol-version", 4, fine=(1, 2))["message"]
    check("stop the chain" in refusal, f"no vote leaves the old nodes behind unasked: {refusal}")

    net.kill(*OLD_NODES)
    net.own_programs.clear()
    release.start_stored(net, *OLD_NODES)
    again = send_logs(old, 1, 2, 3)
    check(again == [(1, 2, 0), (0, 1, None), (0, 2, None)], f"only the line of the gap is new: {again}")
    outdated = bundles.stay(7001, PERSONS["hospital-b"], [("surgery", 15_000, "A")], diagnosis=("K80.200", "gallstones"))
    report = net.cli("hospital-b-registrar", "discharge", log_senders.write(net, "outdated.json", json.dumps(outdated)), fine=(3,))["discharges"][0]
    check([one["code"] for one in report["faults"]] == ["earlier_version"], f"the old program has corrected these amounts: {report}")
    for payer, insurer in zip(new.settle("hospital-b", 13_000)["payers"], ("insurer-a", "insurer-b")):
        check(new(f"{insurer}-compliance", "audit", "payout", payer["claim"], "--open")["holds"], "old and new decisions recompute")
    vote_beside_old_node(net)


def test(make, options):
    data = pathlib.Path(options.data) / "release-b37aa018"
    if not data.is_dir():
        print(f"not run: {data} is missing")
        return network.SKIPPED
    open_completely(unpack_network(make, data), data)
    if network.old_programs_run(data / "programs.tar.zst"):
        run_together(unpack_network(make, data), data)
    return 0


if __name__ == "__main__":
    network.main(test)
