"""Products, enrolment, backups, proposals in words and names of members, as the console and the command line ask for them."""

import base64
import json
import os
import pathlib
import shutil
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import network
from support import ports
from support.network import bundles, check

EXAMPLES = pathlib.Path(__file__).resolve().parents[3] / "examples"
PRODUCT = EXAMPLES / "products" / "tyynb-demo-2026.json"
BILL = EXAMPLES / "discharges" / "published_case.json"
OFFICER, SECURITY, SYSTEM = "insurer-a-registrar", "insurer-a-security", "insurer-a-system"
AGREED, SILENT = "999999198001010018", "999999197001010013"


def get(net, profile, target, status=200):
    file = net.root / "call.json"
    file.write_text(json.dumps([{"method": "GET", "target": target, "body": ""}]))
    done = net.run(net.programs.load, "--network", net.directory, "--calls", file, "--profile", net.profile(profile))
    answer = json.loads(done.stdout)[0]
    check(answer["status"] == status, f"{target}: {answer}")
    return json.loads(answer["body"])


def checked(net, **files):
    status, answer = net.post(OFFICER, "/v1/products/check", {f"{name}_base64": base64.b64encode(data).decode() for name, data in files.items()})
    check(status == 200, f"check: {answer}")
    return answer


def files(net):
    text = PRODUCT.read_text(encoding="utf-8")
    plain = checked(net, file=text.encode())
    for encoding in ("utf-8-sig", "utf-16"):
        check(checked(net, file=text.replace("\n", "\r\n").encode(encoding)) == plain, encoding)
    for wrong, place in [(text.replace('"0.8"', '"80%"'), "ratio"), (text.replace('"CNY"', '"USD"'), "currency"), (text[:300], "line")]:
        answer = checked(net, file=wrong.encode())
        check(answer["terms"] is None and place in answer["errors"][0]["message"], f"{place}: {answer['errors']}")
    check(checked(net, file=text.encode(), bill=b"\xff\x00")["errors"][0]["of"] == "bill", "a bill that is none")
    capped = checked(net, file=text.replace('"1000000.00"', '"10800.00"').replace('"3000000.00"', '"700000.00"').encode())
    for answer, corners in [(plain, {6000: 0, 20000: 2800, 100000: 66800}), (capped, {30000: 10800, 100000: 10800})]:
        curve = {one["expense_fen"] / 100: one["payout_fen"] / 100 for one in answer["terms"]["curves"][0]["points"]}
        check(corners.items() <= curve.items(), f"curve: {curve}")
    full = EXAMPLES / "products" / "full-indemnity.json"
    stay = checked(net, file=full.read_bytes(), bill=BILL.read_bytes())["stays"][0]
    explain = (OFFICER, "product", "explain", full, "--bill", BILL)
    check(net.cli(*explain)["engine"] == 5, "the default is the engine of new networks")
    explained = net.cli(*explain, "--engine", 5)["decisions"][0]
    check(stay["payable_fen"] == 311290 and stay["explanation_en"] == explained["explanation"], f"sample bill: {stay}")


def products(net):
    _, first, _, last = bundles.cover()
    terms = json.loads(PRODUCT.read_text(encoding="utf-8")) | {"from": first, "to": last}
    product = net.publish(terms)
    second = checked(net, file=json.dumps(terms | {"waiting_days": 30}).encode())
    net.post(OFFICER, "/v1/products", {"content_base64": second["content_base64"], "product": product, "version": 2})
    empty = net.cli(OFFICER, "product", "register", *bundles.cover())["product"]
    listed = net.cli(OFFICER, "product", "list")["products"]
    check({one["product"]: len(one["versions"]) for one in listed} == {product: 2, empty: 1}, f"list: {listed}")
    page = get(net, OFFICER, "/v1/products?limit=1")
    check(get(net, OFFICER, f"/v1/products?limit=1&after={page['next']}") == {"products": listed[1:], "next": None}, "second page")
    check(json.loads(net.cli(OFFICER, "product", "show", product, "--version-number", 1)["terms"]["file"]) == terms, "the first file")
    check(net.cli(OFFICER, "product", "show", empty)["terms"] is None, "a product without content")
    get(net, OFFICER, f"/v1/products/{product}?version=3", 404)
    return product


def enrolment(net, product):
    net.enrol([AGREED], product=product)
    net.cli(OFFICER, "policy", "enrol", "--product", product, "--person", SILENT, *bundles.cover())
    counts = net.cli(OFFICER, "product", "enrolment", product)
    sums = [sum(day[name] for day in counts["days"]) for name in ("enrolled", "confirmed")]
    check(sums == [2, 1] and counts["open"] == [{"reason": "no_evidence", "count": 1}], f"counts: {counts}")
    target = f"/v1/products/{product}/enrolment"
    rest = get(net, OFFICER, f"{target}?after={get(net, OFFICER, target + '?limit=1')['next']}")
    check(rest["days"][0]["enrolled"] == 1 and get(net, OFFICER, f"{target}?to=2020-01-01")["days"] == [], "pages and period")
    get(net, OFFICER, f"{target}?from=yesterday", 400)
    get(net, "insurer-b-registrar", target, 404)
    found = net.cli(OFFICER, "policy", "list", "--person", SILENT)
    check([one["consent"] for one in found["policies"]] == ["no_evidence"] and found["access_height"], f"policies: {found}")
    check(net.cli("insurer-b-registrar", "policy", "list", "--person", SILENT)["policies"] == [], "only the own policies")
    net.cli("hospital-a-registrar", "policy", "list", "--person", SILENT, fine=(3,))


def names(net, product):
    terms = json.loads(net.cli(OFFICER, "product", "show", product)["terms"]["file"])
    for name in terms["name"].values():
        check(net.cli(OFFICER, "product", "show", name)["published"]["product"] == product, f"both versions of '{name}' are one product")
    name = terms["name"]["zh"]
    check(len(net.cli(OFFICER, "policy", "list", "--product", name)["policies"]) == 2, "an option takes the name")
    unknown = net.cli(OFFICER, "product", "show", name[:-1], fine=(1,))
    check(unknown["code"] == "not_found" and name in unknown["message"], f"a part of a name is none: {unknown}")
    twin = net.publish(terms | {"payer_rank": 77}, "insurer-b")
    refused = net.cli("insurer-b-registrar", "policy", "enrol", "--product", name, "--person", SILENT, *bundles.cover(), fine=(2,))
    check(product in refused["message"] and twin in refused["message"], f"the candidates: {refused}")


def backups(net):
    def finding():
        return next(one for one in get(net, SYSTEM, "/v1/findings")["findings"] if one["subject"] == "backup")

    def doctor():
        return next(one for one in net.cli(SYSTEM, "node", "doctor", fine=(0, 1))["findings"] if one["subject"] == "backup")
    check(finding()["advice"]["zh"], "no backup is a problem")
    check(not doctor()["ok"] and "no backup" in doctor()["found"], "also for the doctor")
    (net.data("insurer-a") / "backups.jsonl").write_text('\n{"time_ms": 17')  # as a crash leaves it
    if os.geteuid() == 0:
        os.chown(net.data("insurer-a"), 65534, 65534)
    made = net.cli(SYSTEM, "backup", "--config", net.data("insurer-a").parent / "node.toml", "--to", net.root / "backups")
    net.cli(SYSTEM, "restore", made["backup"], "--check")
    check((net.data("insurer-a") / "backups.jsonl").stat().st_uid == net.data("insurer-a").stat().st_uid, "the node's user owns the list")
    (net.root / "wrong").write_text("wrong")
    (net.root / "wrong").chmod(0o600)
    locked = net.cli(SYSTEM, "restore", made["backup"], "--check", "--passphrase-file", net.root / "wrong", fine=(5,))
    check(not locked["opened"] and doctor()["ok"], f"a wrong passphrase is no damage: {locked}")
    [row] = net.cli(SYSTEM, "node", "backups")["backups"]
    check(row["size_bytes"] == made["bytes"] and row["checked_ms"] and not finding()["advice"]["en"], f"a whole backup: {row}")
    pathlib.Path(made["backup"], "config", "node.toml").write_text("changed")
    net.cli(SYSTEM, "restore", made["backup"], "--check", fine=(5,))
    check("damaged" in finding()["found"]["en"] and not doctor()["ok"], "a damaged backup is a problem")
    folder = net.data("insurer-a").parent
    made = net.cli(SYSTEM, "backup", "--config", folder / "node.toml", "--to", net.root / "backups")
    check(not net.cli(SYSTEM, "restore", made["backup"], "--check")["opened"] and not doctor()["ok"], "the next one may have the same damage")
    net.cli(SYSTEM, "restore", made["backup"], "--check", "--passphrase-file", folder / "passphrase")
    check(doctor()["ok"], "until its files have opened")


def administrators(net):
    net.cli("hospital-a-security", "gov", "propose", "--suspend", "hospital-b", "--reason", "trial")
    [proposal] = net.cli(SECURITY, "gov", "list")["proposals"]
    told = get(net, SECURITY, f"/v1/governance/{proposal['proposal']}")
    check("被暂停" in told["changes"][0]["zh"] and "auditor" in told["warnings"][-1]["en"] and not told["has_voted"], f"in words: {told}")
    check(net.post(SECURITY, "/v1/governance/check", {"content": "01"})[0] == 400, "a proposal that is cut off")
    gateway = next(one["member"] for one in net.cli(SECURITY, "member", "list")["members"] if one["program"])
    check(not get(net, SECURITY, f"/v1/members/{gateway}/suspension")["objection"]["may_confirm"], "the node needs its programs")
    net.cli(SECURITY, "member", "name", OFFICER, "承保一岗")
    check("承保一岗" in [one["name"] for one in get(net, SYSTEM, "/v1/members")["members"]], "the node keeps the name")
    check(net.post(SECURITY, f"/v1/members/{gateway}/name", {"name": "a\nb"})[0] == 400, "a name is one line")


def many_join(net):
    folder, port = net.root / "cards", ports.free_range()
    folder.mkdir()

    def new_card(number, name, *options):
        return net.cli(SECURITY, "keys", "new", net.root / f"new-{number}", "--short-name", f"new-{number}", "--name", name, "--kind", "insurer",
                       "--host", "127.0.0.1", "--mesh-port", port + 2 * number, "--api-port", port + 2 * number + 1, "--joins", net.genesis,
                       "--region", "999999", "--test-keystores", *options)["card"]

    names = ["East", "West", "North"]
    cards = [shutil.copy(new_card(number, name, "--observer"), folder) for number, name in enumerate(names)]
    published = net.cli(SECURITY, "keys", "show", folder, "--own", cards[1])["fingerprint"]
    namesake = new_card(3, "West", "--observer")
    check("lacks your public key file" in net.cli(SECURITY, "keys", "show", folder, "--own", namesake, fine=(2,))["message"], "a replaced card is noticed")
    for more, why in (([namesake], "are called West"), ([cards[0]], "of one institution"), ([new_card(4, "South")], "South would vote"),
                      (["--leave", "insurer-b"], "nothing else")):
        refused = net.cli(SECURITY, "gov", "propose", "--add", folder, *more, fine=(2,))
        check(why in refused["message"], f"{why}: {refused}")
    net.cli(SECURITY, "gov", "propose", "--add", *reversed(cards), "--reason", "join")
    [proposal] = [one["proposal"] for one in net.cli(SECURITY, "gov", "list")["proposals"] if one["reason"] == "join"]
    told = str(get(net, SECURITY, f"/v1/governance/{proposal}")["changes"])
    check(published in told and all(f"{name} joins" in told for name in names), f"voters see what they admit: {told}")
    net.equal_roots()
    for voter in ("hospital-a", "hospital-b"):
        net.cli(f"{voter}-security", "gov", "approve", proposal)
    check(set(names) <= {one["name"] for one in net.cli("hospital-b-security", "gov", "nodes")["institutions"]}, "one vote admits all")
    alone = net.root / "one-card"
    alone.mkdir()
    shutil.copy(new_card(5, "Centre", "--observer"), alone)
    net.equal_roots()
    net.cli(SECURITY, "gov", "propose", "--add", alone, "--reason", "alone")
    [proposal] = [one["proposal"] for one in net.cli(SECURITY, "gov", "list")["proposals"] if one["reason"] == "alone"]
    told = str(get(net, SECURITY, f"/v1/governance/{proposal}")["changes"])
    check(net.cli(SECURITY, "keys", "show", alone)["fingerprint"] in told, f"voters can also compare a single card: {told}")


def test(make, _options):
    net = make()
    net.start()
    files(net)
    product = products(net)
    enrolment(net, product)
    names(net, product)
    backups(net)
    administrators(net)
    many_join(net)


network.main(test)
