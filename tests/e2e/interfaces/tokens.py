"""A vendor's way through docs/integrate/start.md, the limits of a token, and the example clients."""

import concurrent.futures
import datetime
import hashlib
import http.client
import json
import os
import pathlib
import re
import shutil
import ssl
import subprocess
import sys
import time

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import network
from support import operator_view
from support import shifted_clock
from support import tutorial_page
from support.network import bundles, check

ROOT = pathlib.Path(__file__).resolve().parents[3]
CLIENTS = ROOT / "examples" / "clients"
NODE, ADMIN = "hospital-a", "hospital-a-security"


def day(later):
    return (bundles.today() + datetime.timedelta(days=later)).isoformat()


def call(net, token, request, body=None, plain=False):
    if plain:
        connection = http.client.HTTPConnection(*operator_view.address_of(net, NODE, "console_listen"), timeout=70)
    else:
        tls = ssl.create_default_context(cafile=net.root / "node.pem")
        connection = http.client.HTTPSConnection(*operator_view.address_of(net, NODE), context=tls, timeout=70)
    connection.request(*request.split(), None if body is None else json.dumps(body), {"Authorization": f"Bearer {token}"})
    answer = connection.getresponse()
    content = json.loads(answer.read())
    connection.close()
    check(answer.headers["Cache-Control"] == "no-store", f"{request} may be cached")
    if answer.status == 401 or "does not allow" in str(content):
        wanted = "invalid_token" if answer.status == 401 else "insufficient_scope"
        check(answer.headers["WWW-Authenticate"] == f'Bearer error="{wanted}"', f"{request}: {answer.headers}")
    return answer.status, content


def refused(answer, words, status=401):
    check(answer[0] == status and words in answer[1]["message"], f"expected {status} '{words}': {answer}")


def is_shortened(shown, answer):
    """The manual leaves out fields, and writes "…" for an id."""
    if isinstance(shown, dict):
        return all(name in answer and is_shortened(value, answer[name]) for name, value in shown.items())
    if isinstance(shown, list):
        return len(shown) == len(answer) and all(map(is_shortened, shown, answer))
    return bool(re.fullmatch("[0-9a-f]+", answer)) if shown == "…" else shown == answer


def follow_manual(net):
    """Runs the commands of the manual and compares the answers that it shows; returns the member that they enrol."""
    blocks = [text for _, text in tutorial_page.blocks(ROOT / "docs" / "integrate" / "start.md")]
    prepare, enrol, certificate = blocks[:3]
    preview, settle, leave, report = zip(blocks[3:11:2], blocks[4:11:2])
    (net.root / "trial").symlink_to(net.directory)
    (net.root / "examples").symlink_to(ROOT / "examples")
    profile = json.loads(net.profile(ADMIN).read_text())
    variables = {**os.environ, "PATH": f"{pathlib.Path(net.programs.cli).resolve().parent}:{os.environ['PATH']}", "no_proxy": "*",
                 "examples": "examples", "NODE": profile["api"].removeprefix("https://"), "RESPONSIBLE": profile["member"]}

    def run(script):
        done = subprocess.run(["bash", "-ec", script], cwd=net.root, env=variables, capture_output=True, text=True, timeout=180)
        check(done.returncode == 0, f"{script}\n{done.stdout}{done.stderr}")
        return done.stdout

    def ask(request, shown):
        answer = json.loads(run(request))
        check(is_shortened(json.loads(shown), answer), f"{request}does not answer {shown}but {answer}")
        return answer

    tutorial = tutorial_page.Tutorial(ROOT / "docs" / "start.md", is_installed=True)
    run("".join(commands for commands, _ in tutorial.steps[2:5]))  # from the network's start to the patient's consent
    variables["TOKEN"] = re.search(r"(?m)^baolian_\w+$", run(prepare + enrol))[0]
    check(run(certificate).startswith(profile["fingerprint"]), "the certificate has another fingerprint")
    net.equal_roots()
    ask(*preview)
    variables["STAY"] = ask(*settle)["stay"]
    ask(*leave)
    check(ask(*leave).get("unchanged"), "the repeated payment was booked")
    check(call(net, variables["TOKEN"], f"GET /v1/stays/{variables['STAY']}")[0] == 200, "the token cannot read the stay")
    ask(*report)
    member = json.loads((net.root / "his.json").read_text())["member"]
    entries = net.cli("hospital-a-compliance", "audit", "staff")["entries"]
    uses = [(one["member"], one["about"]) for one in entries if one["action"] == "token use"]
    check(uses.count((member, "POST /v1/discharges")) == 1 and {user for user, _ in uses} == {member}, entries)
    net.cli(ADMIN, "token", "end", "his")
    refused(call(net, variables["TOKEN"], "POST /v1/discharges", {}), "was ended")
    return member


def enrol_clinician(net):
    """A system that may read records for a treatment."""
    admin = [net.programs.cli, "--profile", net.profile(ADMIN), "member"]
    responsible = json.loads(net.profile(ADMIN).read_text())["member"]
    net.run(*admin, "new", "emr", "--role", "clinician", "--program", "EMR 1.0", "--responsible", responsible, cwd=net.root)
    net.run(*admin, "enrol", "emr.request.json", cwd=net.root)
    return json.loads((net.root / "emr.json").read_text())["member"]


def check_wrong_requests(net, terms):
    members = net.cli(ADMIN, "member", "list")["members"]
    person = next(one["member"] for one in members if one["kind"] == "person")
    own = next(one["member"] for one in members if one["program"])
    for change, words in [({"member": person}, "is a person"), ({"member": own}, "node itself"), ({"name": "a\nb"}, "'name'"),
                          ({"routes": []}, "'routes'"), ({"routes": ["GET /v1/me", "POST /v1/tokens"]}, "'routes[1]'"),
                          ({"routes": ["GET /v1/payments"]}, "needs the role"), ({"networks": ["10.0.0.0/33"]}, "'networks[0]'"),
                          ({"to": day(-1)}, "'to'"), ({"to": day(368)}, "'to'")]:
        refused(net.post(ADMIN, "/v1/tokens", {**terms, **change}), words, 400)
    once = {**terms, "request_id": "ab" * 16}
    check(net.post(ADMIN, "/v1/tokens", once)[0] == 200, "the first request")
    refused(net.post(ADMIN, "/v1/tokens", once), "only once", 409)


def check_limits(net, new, member):
    made = new(routes=["GET /v1/me", "POST /v1/records", "POST /v1/records/*/read"])
    token = made["token"]
    record = call(net, token, "POST /v1/records", {"person": {"value": "999999198806150011"}, "content_base64": "aGVsbG8="})[1]["record"]
    read = call(net, token, f"POST /v1/records/{record}/read", {"purpose": "TREAT"})
    check(read[1].get("content_base64") == "aGVsbG8=", read)
    accesses = net.cli("hospital-a-compliance", "audit", "record", record)["accesses"]
    check([(one["member"], one["read_by"]) for one in accesses] == [(member, "program")], accesses)
    sent = call(net, new(routes=["POST /v1/drafts"])["token"], "POST /v1/drafts", bundles.copy_for(85, "999999198806150011"))
    check(sent[1].get("state") == "waiting", sent)
    refused(call(net, token, "GET /v1/claims"), "does not allow", 403)
    refused(call(net, token, "POST /v1/tokens", {}), "does not allow", 403)
    refused(call(net, token, "GET /v1/me", plain=True), "TLS")
    for wrong in (token[:-1], token[:-64] + "0" * 64, "x"):
        refused(call(net, wrong, "GET /v1/me"), "unknown")
    refused(call(net, new(networks=["10.0.0.0/8"])["token"], "GET /v1/me"), "address 127.0.0.1")
    listed = net.cli(ADMIN, "token", "list")["tokens"]
    row = next(one for one in listed if one["id"] == made["id"])
    logged = operator_view.log(net, NODE)
    check(logged.count("from 127.0.0.1 for GET /v1/me: the token is unknown") == 3 and token[-64:-1] not in logged, logged[-2000:])
    check(row["refused"] == 5 and row["last_used_ms"] >= row["created_ms"], row)
    stored = json.dumps(listed).encode() + b"".join(file.read_bytes() for file in [*(net.data(NODE) / "local").iterdir(), net.root / f"{NODE}.out"])
    check(token[-64:].encode() not in stored and hashlib.sha256(token.encode()).digest() not in stored, "the token can be read")


def check_clients(net, member):
    python = next((one for one in (sys.executable, "/usr/bin/python3") if net.run(one, "-c", "import nacl", fine=None).returncode == 0), None)
    check(python and shutil.which("javac") and shutil.which("node"), "install the packages of tools/packages-test.txt")
    key, drivers = net.root / "his.key", ROOT / "tests" / "clients"
    net.run(python, CLIENTS / "baolian_client.py", net.root / "his.json", "--export", key)
    other = net.root / "other.key"
    other.write_text(re.sub(r"fingerprint=\w+", "fingerprint=" + "0" * 64, key.read_text()))
    net.run("javac", "-d", net.root, CLIENTS / "BaolianClient.java", drivers / "Vectors.java")
    manual = (ROOT / "docs" / "reference" / "request-vectors.md").read_text(encoding="utf-8")
    vectors = re.findall(r"(?m)^\| `(\w+) (\S+)`(?: with `(.*)`)? \| `(\w{128})` \|", manual)
    check(len(vectors) == 3, vectors)
    header = re.search(r"Baolian key=01.*signature=", manual)[0]
    admitted = net.run("node", drivers / "vectors.mjs", "CONNECTION", "", bytes(range(96, 128)).hex()).stdout
    check(admitted.startswith("Baolian-Connection") and admitted in manual, f"the vector of a connection: {admitted}")
    requests = [part for method, target, body, _ in vectors for part in (method, target, body.encode().hex())]
    java = ["java", "-cp", net.root]
    for program, driver, client, file in [([python, "-B"], drivers / "vectors.py", CLIENTS / "baolian_client.py", net.root / "his.json"),
                                          (["node"], drivers / "vectors.mjs", CLIENTS / "baolian_client.mjs", key),
                                          (java, "Vectors", "BaolianClient", key)]:
        check(net.run(*program, driver, *requests).stdout.splitlines() == [header + one[3] for one in vectors], f"vectors of {client}")
        check(json.loads(net.run(*program, client, file, "GET", "/v1/me?min_height=1").stdout)["member"] == member, client)
        sent = net.run(*program, client, file, "POST", "/v1/discharges", net.root / "discharge.json").stdout
        check(json.loads(sent)["discharges"][0]["repeated"], sent)
        check("not_authorized" in net.run(*program, client, file, "GET", "/v1/tokens", fine=(1,)).stdout, client)
        if file == key:
            check("not the node" in net.run(*program, client, other, "GET", "/v1/me", fine=(1,)).stderr, client)


def check_signed_connection(net, member, token):
    """Needs the key file of check_clients(), and suspends its member."""
    with subprocess.Popen(["node", ROOT / "tests" / "clients" / "connection.mjs", net.root / "his.key"],
                          stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as client:
        def send(way, *request):
            print(json.dumps([way, *(request or ("GET", "/v1/me"))]), file=client.stdin, flush=True)
            answer = json.loads(client.stdout.readline())
            return answer["status"], json.loads(answer["body"])

        def expect(status, words, *how):
            got, answer = send(*how)
            check(got == status and words in json.dumps(answer), f"{how[:3]}: {got} {answer}")

        bill = ("POST", "/v1/discharges", (net.root / "discharge.json").read_text(encoding="utf-8"))
        expect(200, member, "same")
        expect(200, "repeated", "same", *bill)
        expect(403, "not_authorized", "same", "GET", "/v1/tokens")
        expect(401, "over this connection", "replayed")
        expect(401, "over this connection", "replayed", *bill)
        expect(401, "over this connection", "forged")
        expect(401, "TLS 1.3", "old_tls")
        expect(200, member, "signed")
        expect(0, "the connection is closed", "closed")
        expect(200, member, "same")
        net.idle_roots()
        with concurrent.futures.ThreadPoolExecutor(2) as thread:
            waiting = thread.submit(expect, 403, "no valid member", "same", "GET", "/v1/feed?wait_ms=8000&kinds=record")
            for_block = thread.submit(call, net, token, f"GET /v1/me?min_height={net.status(NODE)['certified_height'] + 1}")
            time.sleep(0.5)
            net.cli(ADMIN, "member", "suspend", member)
            waiting.result()
            refused(for_block.result(), "no valid member", 403)
        expect(403, "no valid member", "same")
    unsent = http.client.HTTPSConnection(*operator_view.address_of(net, NODE), timeout=5, context=ssl.create_default_context(cafile=net.root / "node.pem"))
    unsent.request("POST", "/v1/discharges", headers={"Authorization": f"Bearer {token}", "Content-Length": "8000000"})
    check(unsent.getresponse().status == 403, "the node waits for the body of a suspended user")


def interrupt(net, restore):
    """The restore fails after it has copied the store: a file is in the place of the vault."""
    vault = net.data(NODE) / "vault"
    vault.rename(net.root / "vault")
    vault.touch()
    net.run(*restore, fine=(1,))
    check((net.data(NODE) / "local" / "CURRENT").exists(), "the store was not copied first")
    vault.unlink()
    (net.root / "vault").rename(vault)


def check_restores(net, new):
    kept, ended = new(), new()
    config = net.directory / "nodes" / NODE / "node.toml"
    backup = json.loads(net.run(net.programs.cli, "--json", "backup", "--config", config, "--to", net.root / "backups").stdout)["backup"]
    net.cli(ADMIN, "token", "end", ended["id"][:12])
    restore = [net.programs.cli, "restore", backup, "--missing", "--config", config]
    for store, words, status in (("kept", "was ended", 200), ("lost", "unknown", 401), ("interrupted", "unknown", 401)):
        net.kill(NODE)
        if store != "kept":
            shutil.rmtree(net.data(NODE) / "local")
        if store == "interrupted":
            interrupt(net, restore)
        net.run(*restore)
        net.start(NODE)
        net.equal_roots()
        refused(call(net, ended["token"], "GET /v1/me"), words)
        check(call(net, kept["token"], "GET /v1/me")[0] == status, f"the other token; store: {store}")


def check_restored_code(net):
    """A one-time code that was used after the backup does not hold again after an interrupted restore."""
    scope = ["--person", "999999198001010018", "--grantee", net.institution("insurer-a")]
    code, config = net.root / "code.txt", net.directory / "nodes" / NODE / "node.toml"
    code.write_text(net.cli("hospital-a-registrar", "consent", "authorize", *scope, "--to", day(400))["code"])
    backup = json.loads(net.run(net.programs.cli, "--json", "backup", "--config", config, "--to", net.root / "with-code").stdout)["backup"]

    def give():  # after a start the nodes need a moment to connect
        answer = net.cli("insurer-a-registrar", "consent", "give", *scope, "--to", day(400), "--code-file", code, fine=(0, 1, 3))
        return "did not answer" not in answer.get("message", "") and answer

    check(network.wait_for("the attestor answers", 60, give)["attestation"] == "attested", "the first use")
    net.kill(NODE)
    shutil.rmtree(net.data(NODE) / "local")
    restore = [net.programs.cli, "restore", backup, "--missing", "--config", config]
    interrupt(net, restore)
    net.run(*restore)
    net.start(NODE)
    net.equal_roots()
    again = network.wait_for("the attestor answers", 60, give)
    check("never given out" in again.get("message", ""), f"the second use: {again}")


def test(make, options):
    net = make(options=["--console"])
    clock = shifted_clock.install(options, net.root)
    net.start()
    network.wait_for("the node is ready", 60, lambda: net.status(NODE)["ready"])
    served = operator_view.ask(net, NODE, "/openapi.json")[1]
    check(served == json.loads((ROOT / "docs" / "openapi.json").read_bytes()), "/openapi.json is not docs/openapi.json")
    his, member = follow_manual(net), enrol_clinician(net)
    terms = {"member": member, "name": "住院系统", "routes": ["GET /v1/me"], "to": day(1), "networks": ["::1", "127.0.0.0/8"]}

    def new(**change):
        status, answer = net.post(ADMIN, "/v1/tokens", {**terms, **change})
        check(status == 200, answer)
        return answer

    check_wrong_requests(net, terms)
    check_limits(net, new, member)
    check_clients(net, his)
    check_restores(net, new)
    check_restored_code(net)
    check_signed_connection(net, his, new(member=his, routes=["GET /v1/me", "POST /v1/discharges"])["token"])
    token = new()["token"]
    net.cli(ADMIN, "member", "suspend", member)
    refused(call(net, token, "GET /v1/me"), "no valid member", 403)
    status, draft = net.post("hospital-a-registrar", "/v1/drafts", bundles.copy_for(86, "999999198806150011"))
    check(status == 200, draft)
    clock.move(2 * 86400)
    refused(call(net, token, "GET /v1/me"), "has expired")
    clock.move(13 * 86400)
    network.wait_for("a draft of 14 days is a task", 30, lambda: net.cli("hospital-a-registrar", "task", "list", "--kind", "draft_waits")["tasks"])


network.main(test)
