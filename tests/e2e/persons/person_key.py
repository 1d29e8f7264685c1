"""A person's own key: registered with the bureau's attestation, it consents at the grantee's own counter,
and it revokes; a key that nobody registered does nothing."""

import pathlib
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import network

PERSON = "999999198001010018"


def new_key(net, name):
    folder = pathlib.Path(net.root)
    passphrase = folder / f"{name}.passphrase"
    passphrase.write_text(f"passphrase of {name}\n")
    key = ["--person-key", str(folder / f"{name}.key"), "--key-passphrase-file", str(passphrase)]
    net.cli("hospital-a-doctor", "consent", "new-key", key[1], *key[2:])
    return key


def read(net, record):
    return net.cli("hospital-b-doctor", "record", "read", record, "--request", fine=(0, 3))


def check_wrong_key_stays_off_the_chain(net):
    """Beside the pseudonym at another insurer, the key would link the two."""
    first, second = new_key(net, "first"), new_key(net, "second")
    register = ["consent", "register-key", "--person", PERSON, "--form", "counter-2", "--audience"]
    net.cli("hospital-a-registrar", *register, net.institution("insurer-a"), *first)
    net.cli("hospital-a-registrar", *register, "insurer-b", *second)
    give = ["consent", "give", "--person", PERSON, "--grantee", net.institution("insurer-b"), "--purpose", "HPAYMT"]
    given = net.cli("hospital-a-doctor", *give, *second)
    for command in (give, ["consent", "revoke", given["consent"]], [*register, net.institution("insurer-b")]):
        refused = net.cli("hospital-a-registrar", *command, *first, fine=(3,))
        network.check("person_key" in refused["message"] + refused["code"], refused)
    last = net.cli("hospital-a-doctor", "consent", "revoke", given["consent"], *second)["height"]
    for height in range(given["height"], last):
        file = net.root / f"block-{height}.json"
        net.cli("bureau-compliance", "audit", "operation", "--height", height, "--leaf", 0, "--prove", file, fine=None)
        network.check(not file.exists() or '"code_name"' not in file.read_text(), f"block {height} has a rejected operation")


def test(make, options):
    net = make()
    net.start()
    text = pathlib.Path(net.root) / "record.txt"
    text.write_text("出院小结", encoding="utf-8")
    record = net.cli("hospital-a-doctor", "record", "put", "--person", PERSON, text)["record"]
    grantee = net.institution("hospital-b")
    give = ["consent", "give", "--person", PERSON, "--grantee", grantee, "--purpose", "TREAT",
            "--class", "document"]

    stranger, own = new_key(net, "stranger"), new_key(net, "own")
    refused = net.cli("hospital-b-doctor", *give, *stranger, fine=(3,))
    network.check("person_key_not_registered" in refused["message"] + refused["code"],
                  f"a key of nobody: {refused}")
    network.check(read(net, record)["outcome"] == "denied", "read without consent")

    # The person signs at hospital A's counter, which is not the one that will read.
    net.cli("hospital-a-registrar", "consent", "register-key", "--person", PERSON, "--form", "counter-1", *own)
    given = net.cli("hospital-b-doctor", *give, *own)
    network.check(given["attestation"] == "attestor", f"attested on the evidence of the key: {given}")
    network.check(read(net, record)["outcome"] == "granted", "the person consented himself")

    log = net.cli("bureau-compliance", "consent", "list", "--person", PERSON)
    network.check([c["attestation"] for c in log["consents"]] == ["attestor"], f"listed: {log}")
    refused = net.cli("hospital-b-doctor", "consent", "revoke", given["consent"], *stranger, fine=(3,))
    network.check("person_key" in refused["message"] + refused["code"], f"another's key revoked: {refused}")
    net.cli("hospital-b-doctor", "consent", "revoke", given["consent"], *own)
    network.check(read(net, record)["outcome"] == "denied", "read after the person revoked")
    staff = net.cli("hospital-b-compliance", "audit", "staff")["entries"]
    refused = [one["action"] for one in staff if one["evidence"].startswith("REFUSED")]
    network.check(refused == ["consent give", "consent revoke"], f"the staff log says what was refused: {staff}")
    check_wrong_key_stays_off_the_chain(net)
    net.equal_roots()


network.main(test)
