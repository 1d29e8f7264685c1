"""The default rules in `risk try`, as a hospital's warnings, and on honest bills. `--reported 2000` sends those of all adults through the nodes."""

import json
import pathlib
import shutil
import sys
from datetime import date, timedelta

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import honest_bills, network
from support.honest_bills import item
from support.network import check
from support.risk_bills import ANSWERED, bundle_of, publish_indemnity
from support.settlement_network import City, calendar

EXAMPLES = pathlib.Path(__file__).resolve().parents[3] / "examples"
REGISTRAR, INSURER = "hospital-a-registrar", "insurer-0"
START = date(2026, 1, 5)
BROKEN = ["empty-bed", "bed-days", "ward-round-days", "nursing-twice", "only-women", "only-newborns", "albumin", "swapped-bed"]


def false_bill(number, beds=8, person="999999198806150011"):
    """It breaks each rule of BROKEN."""
    items = [item("普通病房床位费", 8, 40, START, "001109000030000") | {"quantity": beds}, item("住院诊查费", 7, 25, START),
             item("特级护理", 1, 120, START), item("一般专项护理", 1, 30, START), item("人血白蛋白", 1, 380, START)]
    return bundle_of({"stay": number, "person": person, "from": str(START), "to": str(START + timedelta(6)), "items": items,
                      "diagnoses": [("O80.000", "顺产"), ("P59.900", "黄疸")]})


def tried(net, *arguments, fine=(0,)):
    return json.loads(net.run(net.programs.cli, "--json", "risk", "try", *arguments, fine=fine).stdout)


def check_try(net):
    folder = net.root / "bills"
    (folder / "export").mkdir(parents=True)
    (folder / "false.json").write_text(json.dumps(false_bill("F1"), ensure_ascii=False), encoding="gb18030")
    check(tried(net, "default", folder / "false.json", "--encoding", "GB18030")["bills"] == 1, "a bill in a named encoding")
    (folder / "false.json").write_text(json.dumps(false_bill("F1"), ensure_ascii=False), encoding="utf-8")
    shutil.copy(EXAMPLES / "discharges/published_case.xml", folder)
    shutil.copy(EXAMPLES / "national-interface/settled.json", folder)
    entries = false_bill("F2", beds=None)["entry"]
    text = json.dumps(entries)
    for entry in (one for one in entries if "fullUrl" in one):
        text = text.replace(f'"{entry["fullUrl"]}"', '"{resourceType}/{id}"'.format(**entry["resource"]))
    for entry in json.loads(text):
        with open(folder / "export" / f"{entry['resource']['resourceType']}.ndjson", "a", encoding="utf-8") as file:
            print(json.dumps(entry["resource"]), file=file)
    for name, encoding in (("Patient", "utf-16-le"), ("Encounter", "utf-16-be")):
        part = folder / "export" / f"{name}.ndjson"
        part.write_bytes(("\ufeff" + part.read_text()).encode(encoding))
    (folder / "cut.json").write_text("{")
    print(net.run(net.programs.cli, "risk", "try", "default", folder, "--language", "zh", fine=(1,)).stdout)
    answer = tried(net, EXAMPLES / "risk/default.json", folder, fine=(1,))
    check(answer["bills"] == 4 and [one["place"] for one in answer["unreadable"]] == [str(folder / "cut.json")], answer)
    check([one["rule"] for one in answer["flags"] if one["stay"] == "F1"] == BROKEN and answer["stopped"] == 2, answer)
    beds = next(one for one in answer["rules"] if one["rule"] == "bed-days")
    check((beds["flagged"], beds["not_checked"], beds["at_risk_fen"]) == (1, 1, 8000) and "two-hospitals" in answer["not_tried"], answer)
    refusal = tried(net, shutil.copy(EXAMPLES / "risk/default.json", net.root), fine=None)["message"]
    check("rules[9].list" in refusal and "beds.json" in refusal, refusal)


def check_warnings(net):
    def rules_of(answer):
        return [one["code"] for one in answer["warnings"]]

    bill, file = false_bill("W1"), net.root / "warned.json"
    file.write_text(json.dumps(bill))
    check(rules_of(net.post(REGISTRAR, "/v1/discharges/check", bill)[1]["bills"][0]) == BROKEN, "the check warns")
    for command in (["counter", "preview"], ["counter", "settle"], ["discharge"]):
        text = net.run(net.programs.cli, "--profile", net.profile(REGISTRAR), *command, file).stdout
        check(text.lower().count("warning: ") == len(BROKEN) and "80.00 of 320.00 is too much" in text, f"{command}: {text}")
        check(text.count("may hold such a bill") == 1, f"{command}: {text}")
    check(not net.cli("hospital-a-compliance", "risk", "list")["flags"], "a warning opens no flag")
    own = net.root / "own.json"
    own.write_text(json.dumps({"name": {"zh": "本院", "en": "Ours"}, "rules": [
        {"id": "care", "kind": "quantity", "act": "stop", "items": [{"name": "护理"}], "per": "stay", "most": "1"}]}))
    net.cli("hospital-a-compliance", "risk", "publish", own)
    status, answer = net.post(REGISTRAR, "/v1/discharges", false_bill("W2", person="999999198504040044"))
    check(status < 300, answer)
    reported = answer["discharges"][0]
    check(rules_of(reported) == ["care"] and reported["outcome"] != "rejected", reported)


def check_honest_bills(city, days, options):
    net, stays = city.net, honest_bills.stays(max(options.tried, options.reported), START)
    folder = net.root / "honest"
    folder.mkdir()
    for stay in stays:
        (folder / f"{stay['stay']}.json").write_text(json.dumps(bundle_of(stay)))
    answer = tried(net, "default", folder)
    print(f"risk try: {answer['bills']} honest bills, {answer['flagged']} flagged, {answer['stopped']} stopped")
    check(answer["bills"] == len(stays) and not answer["flags"] and not any(one["not_checked"] for one in answer["rules"]), answer["rules"])

    # A newborn's consent would need a guardian.
    stays = [one for one in stays if int(one["person"][6:10]) < START.year - 18][:options.reported]
    city.enrol(INSURER, publish_indemnity(city, INSURER, 1), sorted({one["person"] for one in stays}), str(START), str(START + timedelta(364)))
    days.go_to(START + timedelta(honest_bills.DAYS_MAX + 2))
    probe = {"person": {"value": stays[0]["person"]}}
    city.wait("blocks after the jump", lambda: city.try_to_ask(REGISTRAR, "/v1/counter/cover", probe)[0])
    claims = []
    for hospital in ("hospital-a", "hospital-b"):
        files = [folder / f"{one['stay']}.json" for one in stays if one["hospital"] == hospital]
        claims += [one["claims"][0]["claim"] for one in net.cli(f"{hospital}-registrar", "discharge", *files, timeout=900)["discharges"]]
    city.follow(INSURER, "hospital-b")
    for claim in claims:
        city.wait("a decision", lambda: city.claim(INSURER, claim)["state"] in ANSWERED)
    held = [claim for claim in claims if city.claim(INSURER, claim)["state"] in ("in_review", "waiting_paper")]
    flags = net.cli(f"{INSURER}-compliance", "risk", "list")["flags"]
    print(f"nodes: {len(claims)} honest bills, {len(flags)} flags, {len(held)} held")
    check(not flags, flags)
    for claim in held:
        doubts = net.cli(f"{INSURER}-adjuster", "claim", "options", claim)["doubts"]
        check({one["code"] for one in doubts} == {"diagnosis_excluded"}, f"only the product's exclusions hold an honest bill: {doubts}")


def test(_, options):
    with calendar(options, START) as days:
        city = City(options, 1, dict.fromkeys(["hospital-a", "hospital-b", "hospital-c"], "hospital"))
        try:
            check_try(city.net)
            city.start()
            check_honest_bills(city, days, options)
            check_warnings(city.net)
        finally:
            city.close(options.keep)


if __name__ == "__main__":
    network.main(test, tried=2000, reported=30)
