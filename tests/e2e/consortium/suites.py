"""A network of the suite sm: its evidence verifies twice, the Java example signs for it, and files of the default suite are refused."""

import json
import os
import pathlib
import re
import shutil
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import network
from support.network import check

ROOT = pathlib.Path(__file__).resolve().parents[3]
CLIENTS, GOLDEN = ROOT / "examples" / "clients", ROOT / "tests" / "golden" / "sm"
PERSON, SECURITY = "999999198806150011", "hospital-a-security"


def tool(net, *arguments, fine=(0,)):
    return json.loads(net.run(net.programs.cli, "--json", *arguments, fine=fine).stdout)


def files_below(folder):
    return {path: path.read_bytes() for path in folder.rglob("*") if path.is_file()}


def new_keys(net, folder, *options, fine=(0,)):
    return tool(net, "keys", "new", folder, "--short-name", folder.name, "--name", folder.name, "--kind", "insurer", "--region", "999999",
                "--host", "127.0.0.1", "--test-keystores", *options, fine=fine)


def evidence_verifies(net, plain):
    folder, note = net.root / "evidence", net.root / "record.txt"
    folder.mkdir()
    note.write_text("a made-up record", encoding="utf-8")
    record = net.cli("hospital-a-doctor", "record", "put", "--person", PERSON, note)["record"]
    net.cli("hospital-a-doctor", "record", "read", record, "--purpose", "TREAT")
    net.cli("bureau-compliance", "record", "log", record, "--prove", folder / "reads.json")
    for file in folder.iterdir():
        for genesis, code in ((net.genesis, 0), (plain.genesis, 5)):
            net.run(net.programs.cli, "verify", file, "--genesis", genesis, fine=(code,))
            net.run("node", ROOT / "tests" / "verifier" / "verify.mjs", file, genesis, fine=(code,))
    # An auditor's profile of another network has no say in a verification.
    net.run(net.programs.cli, "--profile", plain.profile(SECURITY), "verify", folder / "reads.json", "--genesis", net.genesis)
    if os.environ.get("BAOLIAN_REWRITE"):
        shutil.copytree(folder, GOLDEN / "network", dirs_exist_ok=True)
        shutil.copy(net.genesis, GOLDEN / "network")


def backup_is_whole(net):
    net.publish(network.bundles.product("counter-city"), "insurer-a")
    folder = net.root / "backups"
    tool(net, "backup", "--config", net.directory / "nodes" / "insurer-a" / "node.toml", "--to", folder)
    backup = next(folder.glob("*Z"))
    check(list(backup.glob("data/contents/*")) and tool(net, "restore", backup, "--check")["whole"], "its genesis names the hash of its contents")


def mixed_files_are_refused(net, plain):
    work = net.root / "founding"
    work.mkdir()
    national = new_keys(net, work / "national", "--suite", "SM")
    usual = new_keys(net, work / "usual", "--profile", net.profile(SECURITY))
    check((national["suite"], usual["suite"]) == ("sm", "default"), "a profile chooses no suite for new keys")
    check(new_keys(net, work / "joining", "--joins", net.genesis)["suite"] == "sm", "the genesis does")
    check(tool(net, "keys", "show", national["card"])["suite"] == "sm", "a card shows its suite")
    check(tool(net, "keys", "show", work / "national" / "nodes" / "national" / "node.keystore")["entries"], "a keystore shows its entries")
    product = ("product", "check", network.bundles.EXAMPLES / "products" / "counter-city.json")
    hashes = [tool(net, *options, *product) for options in ((), ("--suite", "sm"), ("--profile", net.profile(SECURITY)))]
    check([one["hash_algorithm"] for one in hashes] == ["SHA-256", "SM3", "SM3"], "a printed hash names its algorithm")
    profile = json.loads(net.profile(SECURITY).read_text(encoding="utf-8"))
    keystore = plain.profile(SECURITY).with_suffix(".keystore")
    mixed = net.profile("mixed")
    mixed.write_text(json.dumps(profile | {"keystore": str(keystore)}), encoding="utf-8")
    before = files_below(work)
    for names, answer in (
            ((national["card"], usual["card"]),
             tool(net, "genesis", "build", national["card"], usual["card"], "--output", work / "genesis.json", fine=(1,))),
            ((net.genesis, usual["card"]), tool(net, "genesis", "adopt", net.genesis, work / "usual", fine=(1,))),
            ((plain.genesis, "--suite"), new_keys(net, work / "late", "--suite", "sm", "--joins", plain.genesis, fine=(1,))),
            ((mixed, keystore), net.cli("mixed", "node", "status", fine=(1,))),
            ((net.profile(SECURITY), usual["card"]), net.cli(SECURITY, "gov", "propose", "--add", usual["card"], "--reason", "x", fine=(1,)))):
        check(answer["code"] == "wrong_chain" and all(str(name) in answer["message"] for name in names), f"{names}: {answer}")
    check(files_below(work) == before, "nothing was written")

    node = net.directory / "nodes" / "insurer-b"
    net.kill("insurer-b")
    shutil.copy(plain.directory / "nodes" / "insurer-b" / "node.keystore", node)
    said = net.run(net.programs.node, "--config", node / "node.toml", fine=(1, 2, 78)).stderr
    check("node.keystore has the suite 'default'" in said and "genesis.json has the suite 'sm'" in said, said)


def chains_refuse_the_other_keys(net, plain):
    for own, other in ((net, plain), (plain, net)):
        base = own.root / "newcomer"
        other.cli(SECURITY, "member", "new", base, "--role", "clinician")
        file = base.with_suffix(".request.json")
        request = json.loads(file.read_text(encoding="utf-8"))
        file.write_text(json.dumps(request | {"institution": own.institution("hospital-a")}), encoding="utf-8")
        check("has the suite" in own.cli(SECURITY, "member", "enrol", file, fine=(1,))["message"], "a request names its suite by its key")
        # With the own suite's signing key, it reaches the chain.
        request["member"] |= {"signing_key": own.cli(SECURITY, "consent", "new-key", own.root / "spare.key", "--key-passphrase-file", file)["key"]}
        mixed = own.root / "mixed.request.json"
        mixed.write_text(json.dumps(request | {"institution": own.institution("hospital-a")}), encoding="utf-8")
        own.cli(SECURITY, "member", "enrol", mixed, fine=(3,))
        check(request["member"]["id"] not in json.dumps(own.cli(SECURITY, "member", "list")), "the user was not enrolled")
        office = {"address": "127.0.0.1:1", "fingerprint": "11" * 32, "key": json.loads(file.read_text(encoding="utf-8"))["member"]["signing_key"]}
        file.write_text(json.dumps({"type": "regions", "regions": [{"code": "510100", "name": "成都", "chain_id": "22" * 32, "office": office}]}),
                        encoding="utf-8")
        refused = own.cli("bureau-officer", "catalog", "publish", file, fine=(1, 3))
        check("such regions exchange no bills" in refused["message"], refused)


def check_of_vector():
    page = (ROOT / "docs" / "reference" / "request-vectors.md").read_text(encoding="utf-8").partition("## The suite sm")[2]
    _, key, described, signature = re.findall(r"`([0-9a-f]{64,})`", page)
    signed = b"baolian1\x0c" + bytes(range(32, 64)) + bytes(8) + bytes.fromhex(described)
    return ["node", "--input-type=module", "-e", f"""import {{ isValidSm2Signature }} from '{ROOT / "tests/verifier/sm2.mjs"}';
        process.exit(isValidSm2Signature('{key}', Buffer.from('{signed.hex()}', 'hex'), '{signature}') ? 0 : 1);"""]


def examples_work(net):
    net.run(*check_of_vector())
    path = f"/usr/share/java/bcprov.jar:{net.root}"
    net.run("javac", "-cp", path, "-d", net.root, *CLIENTS.glob("*.java"), ROOT / "tests" / "clients" / "SmValues.java")
    values = dict(line.split() for line in (GOLDEN / "values.txt").read_text(encoding="utf-8").splitlines())
    read = net.run("java", "-cp", path, "SmValues", GOLDEN / "values.txt").stdout.split()
    check(read == [values[name] for name in ("signing_key", "encryption_key", "plaintext", "plaintext", "seed")], read)
    answer = json.loads(net.run("java", "-cp", path, "BaolianSmClient", net.profile(SECURITY), "GET", "/v1/me").stdout)
    check(answer["member"] == json.loads(net.profile(SECURITY).read_text(encoding="utf-8"))["member"], answer)
    said = net.run("/usr/bin/python3", "-B", CLIENTS / "baolian_client.py", net.profile(SECURITY), "GET", "/v1/me", fine=(1,)).stderr
    check("is of the suite sm" in said, said)


def test(make, _options):
    net, plain = make(options=["--suite", "sm"]), make()
    check("suite       sm: SM2, SM3, SM4" in net.run(net.programs.cli, "genesis", "show", net.genesis).stdout, "the genesis shows it")
    net.start()
    plain.start()
    evidence_verifies(net, plain)
    backup_is_whole(net)
    examples_work(net)
    chains_refuse_the_other_keys(net, plain)
    mixed_files_are_refused(net, plain)


network.main(test)
