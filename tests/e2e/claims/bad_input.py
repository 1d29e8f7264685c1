"""Discharges that nobody can read: a clear error each, and the state root does not move. A node whose
configuration names a peer that the network does not know warns of it."""

import http.client
import json
import pathlib
import re
import socket
import ssl
import subprocess
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import network


def bundle():
    """A well-formed discharge, to be broken in one way at a time."""
    reference = {"reference": "urn:uuid:p"}
    return {
        "resourceType": "Bundle", "type": "collection",
        "entry": [
            {"fullUrl": "urn:uuid:p", "resource": {
                "resourceType": "Patient", "id": "p", "identifier": [
                    {"system": "urn:oid:2.16.156.10011.1.3", "value": "999999198001010011"}]}},
            {"fullUrl": "urn:uuid:e", "resource": {
                "resourceType": "Encounter", "id": "e", "status": "finished",
                "class": {"code": "IMP"}, "subject": reference,
                "identifier": [{"value": "stay-1"}],
                "period": {"start": "2026-03-01T08:00:00+08:00",
                           "end": "2026-03-05T10:00:00+08:00"}}},
            {"fullUrl": "urn:uuid:c", "resource": {
                "resourceType": "Claim", "id": "c", "status": "active", "use": "claim",
                "type": {"coding": [{"code": "institutional"}]}, "patient": reference,
                "total": {"value": 100.00, "currency": "CNY"},
                "item": [{"sequence": 1, "encounter": [{"reference": "urn:uuid:e"}],
                          "productOrService": {"text": "bed"},
                          "net": {"value": 100.00, "currency": "CNY"}}]}}]}


def broken(change):
    out = bundle()
    change(*[entry["resource"] for entry in out["entry"]])
    return json.dumps(out).encode()


def check_several_files(net):
    """The files of an export belong together. No file is left out or misread without a word."""
    examples = json.dumps(bundle(), ensure_ascii=False).replace("stay-1", "住院7").replace("bed", "床位费")
    for kind, name in ("Patient", "p"), ("Encounter", "e"):
        examples = examples.replace(f"urn:uuid:{name}", f"{kind}/{name}")
    lines = [json.dumps(entry["resource"], ensure_ascii=False) for entry in json.loads(examples)["entry"]]

    def dry_run(*contents, more=()):
        paths = [pathlib.Path(net.root) / f"part{number}" for number in range(len(contents))]
        for path, content in zip(paths, contents):
            path.write_bytes(content)
        done = subprocess.run([net.programs.cli, "discharge", "--dry-run", *more, *paths], capture_output=True, text=True, timeout=60)
        return done.returncode, done.stdout + done.stderr

    for encoding in "utf-8-sig", "utf-16", "gbk":
        code, said = dry_run("".encode(encoding), *[line.encode(encoding) for line in lines], more=["--encoding", "GBK"])
        network.check(code == 0 and "住院7" in said, f"{encoding}: {said}")
    code, said = dry_run(lines[0].encode(), lines[1].encode(), lines[2].encode("gbk"))
    network.check(code == 1 and "part2: the byte at line 1" in said and "--encoding" in said, f"mixed: {said}")
    code, said = dry_run(b'<Bundle xmlns="http://hl7.org/fhir"/>', *[line.encode() for line in lines])
    network.check(code == 1 and "part0 has not" in said, f"a Bundle and an export: {said}")


def cases():
    whole = json.dumps(bundle()).encode()
    nonsense = (b"\x00\xff{[nonsense " * (50 * 1024 * 1024 // 13 + 1))[:50 * 1024 * 1024]
    return {
        "truncated": (whole[:len(whole) // 2], "bad_json"),
        "empty": (b"", "bad_json"),
        "only a byte-order mark": (b"\xef\xbb\xbf", "bad_json"),
        "a second Bundle after a zero byte": (whole + b"\0" + whole, "bad_json"),
        "wrong type": (broken(lambda p, e, c: c.update(item="twelve")), "fhir_invalid"),
        "amount as text": (broken(lambda p, e, c: c["total"].update(value="100.00")),
                           "fhir_invalid"),
        "negative amount": (broken(lambda p, e, c: c["total"].update(value=-100.00)),
                            "bad_amount"),
        "no invoice": (broken(lambda p, e, c: c.update(type={"coding": [{"code": "737481003"}]})), "fhir_invalid"),
        "ends before it begins": (broken(lambda p, e, c: e["period"].update(end="2026-02-05T10:00:00+08:00")), "fhir_invalid"),
        "social security number": (broken(lambda p, e, c: p.update(identifier=[{"system": "http://hl7.org/fhir/sid/us-ssn", "value": "202600417"}])),
                                   "fhir_no_person"),
        "wrong check character": (whole.replace(b"999999198001010011", b"999999198001010018"), "fhir_no_person"),
        "one page of several": (json.dumps(bundle() | {"link": [{"relation": "next"}]}).encode(), "fhir_invalid"),
        "no resource": (json.dumps({"resourceType": "Observation"}).encode(), "fhir_invalid"),
        "nobody": (broken(lambda p, e, c: p.update(identifier=[])), "fhir_no_person"),
        "no stay": (broken(lambda p, e, c: e["class"].update(code="AMB")), "fhir_no_encounter"),
        "50 MB of nonsense": (nonsense, "limit_exceeded"),
    }


def warn_of_unknown_peer(net):
    """The node may have left the network, or have a new key."""
    config = net.directory / "nodes" / "hospital-a" / "node.toml"
    good = config.read_text()
    config.write_text(good + '\n[peer_addresses]\n"' + "01" + "ab" * 32 + '" = "127.0.0.1:7100"\n')
    net.start("hospital-a")
    network.check("is the consensus key of no node" in net.tail("hospital-a", 100), "the log names the unknown peer")
    net.kill("hospital-a")
    config.write_text(good)


def check_configuration(net):
    """--check-config finds what would keep the node from starting, and names it."""
    config = net.directory / "nodes" / "hospital-a" / "node.toml"
    good = config.read_text(encoding="utf-8")
    listen = re.search(r'api_listen = "(.+)"', good)[1]
    host, port = listen.rsplit(":", 1)

    def check(word, text=good):
        config.write_text(text, encoding="utf-8")
        done = net.run(net.programs.node, "--config", config, "--check-config", fine=None)
        network.check((done.returncode == 0) == (word == "valid") and word in done.stdout + done.stderr,
                      f"{word}: {done.returncode} {done.stdout}{done.stderr}")
        config.write_text(good, encoding="utf-8")

    check("valid")
    check("no address of this machine", good.replace(f'api_listen = "{listen}"', f'api_listen = "192.0.2.1:{port}"'))
    check("IP address", good.replace(f'api_listen = "{listen}"', f'api_listen = "localhost:{port}"'))
    check("genesis", re.sub(r'genesis = ".*"', 'genesis = "none.json"', good))
    check("passphrase", re.sub(r'passphrase_file = ".*"', 'passphrase_file = "none.txt"', good))
    genesis = net.genesis.read_text(encoding="utf-8")
    other = net.root / "genesis.json"
    other_genesis = re.sub(r'genesis = ".*"', f'genesis = "{other}"', good)
    for encoding in ("utf-8-sig", "utf-16"):
        other.write_text(genesis, encoding=encoding)
        check("valid", other_genesis)
    other.write_text(re.sub(r'"name": "', '"name": "Another ', genesis, count=1), encoding="utf-8")
    check("another genesis", other_genesis)
    other.write_text(genesis.replace(",", "，", 1), encoding="utf-8")
    line = genesis[:genesis.index(",")].count("\n") + 1
    check(f"not JSON at line {line}, column", other_genesis)
    check("network_card", 'network_card = "none.json"\n' + good)
    with socket.create_server((host, int(port))):
        check("another program listens")


def name_places(net):
    """Files that the command line reads: an error names file, line, column and what stands there."""
    broken = net.root / "broken.json"
    broken.write_text('{\n "api": 1,\n "genesis" 2\n}\n', encoding="utf-8")
    place = "not JSON at line 3, column 12: unexpected '2'"
    for words, code in ((["--profile", broken, "node", "status"], 1), (["verify", broken, "--genesis", net.genesis], 5),
                        (["verify", net.genesis, "--genesis", broken], 1)):
        done = net.run(net.programs.cli, *words, fine=(code,))
        network.check(place in done.stdout + done.stderr, f"{words}: {done.stdout}{done.stderr}")


def refuse_second_start(net):
    config = net.directory / "nodes" / "hospital-a" / "node.toml"
    net.run(net.programs.node, "--config", config, "--check-config")  # its own process runs
    done = net.run(net.programs.node, "--config", config, fine=None)
    network.check(done.returncode != 0 and f"process {net.processes['hospital-a'].pid}" in done.stderr,
                  f"a second start: {done.returncode} {done.stderr}")


def answer_monitors(net):
    """Load balancers probe with HEAD, unsigned."""
    config = (net.directory / "nodes" / "hospital-a" / "node.toml").read_text(encoding="utf-8")
    host, port = re.search(r'api_listen = "(.+):(\d+)"', config).groups()
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname = False  # the certificate is the node's own: clients know its fingerprint
    context.verify_mode = ssl.CERT_NONE
    network.wait_for("the node is ready", 30, lambda: net.status("hospital-a")["ready"])
    for path in ("/healthz", "/readyz", "/version"):
        connection = http.client.HTTPSConnection(host, int(port), context=context, timeout=10)
        connection.request("HEAD", path)
        answer = connection.getresponse()
        length = int(answer.getheader("Content-Length"))
        network.check(answer.status == 200 and length > 0 and answer.read() == b"", f"HEAD {path}: {answer.status}")
        connection.close()


def test(make, options):
    net = make()
    warn_of_unknown_peer(net)
    check_configuration(net)
    check_several_files(net)
    name_places(net)
    net.start()
    refuse_second_start(net)
    answer_monitors(net)
    before = net.idle_roots()
    file = pathlib.Path(net.root) / "bundle.json"
    wrong = []
    for name, (content, expected) in cases().items():
        file.write_bytes(content)
        # Over the wire, past the CLI's own reading of the file.
        done = net.run(net.programs.load, "--network", net.directory, "--post", file,
                       "--target", "/v1/discharges", "--profile",
                       net.profile("hospital-a-registrar"))
        answer = json.loads(done.stdout)
        print(f"{name}: HTTP {answer['status']}, {answer['code']}: {answer['message'][:100]}",
              flush=True)
        if answer["code"] != expected or not 400 <= answer["status"] < 500:
            wrong.append(f"{name}: {answer}, expected {expected}")
        if name in ("no invoice", "ends before it begins", "social security number"):
            product = network.bundles.EXAMPLES / "products" / "counter-city.json"
            for trial in (["discharge", file, "--dry-run"], ["product", "explain", product, "--bill", file]):
                said = net.run(net.programs.cli, "--json", *trial, fine=(1,)).stdout
                network.check(json.loads(said)["message"] == answer["message"], f"{name}: a trial says {said}, the node {answer}")
        if not answer["message"]:
            wrong.append(f"{name}: no sentence")
    network.check(not wrong, "; ".join(wrong))
    after = net.equal_roots()
    network.check(after[1] == before[1], f"the state moved: {before} {after}")
    file.write_bytes(json.dumps(bundle()).encode())
    good = net.cli("hospital-a-registrar", "discharge", file)
    network.check(good["discharges"][0]["outcome"] == "unfiled", f"the well-formed one: {good}")
    network.check(net.equal_roots()[1] != before[1], "a real report must move the state")


network.main(test)
