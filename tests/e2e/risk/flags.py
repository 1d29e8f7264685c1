"""Published rules and the life of flags: who sees and closes them, what is recorded, and the month's report."""

import json
import pathlib
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import flagged, network, shifted_clock
from support.network import bundles, check, wait_for

ADJUSTER, COMPLIANCE, HOSPITAL = "insurer-a-adjuster", "insurer-a-compliance", "hospital-b-compliance"
PERSONS = ["999999198504040046", "999999198806150011", "999999199005050057", "999999198003030035"]


def refused(net, profile, words, *command):
    answer = net.cli(profile, "risk", *command, fine=None)
    check(words in answer.get("message", ""), f"{command} is refused with '{words}': {answer}")


def closing(flag, result):
    return "close", flag["flag"][:8], "--result", result, "--reason", "已核对病历"


def listed(net, *options, profile=ADJUSTER):
    return net.cli(profile, "risk", "list", *options)["flags"]


def get(net, target):
    answer, error = net.questions.ask(net.profile(COMPLIANCE), target)
    check(answer is not None, error)
    return answer


def recorded(net, operation):
    entries = get(net, f"/v1/audit/log?kind=reads_by_institution&limit=1000&id={net.institution('insurer-a')}")["entries"]
    return [one["height"] for one in entries if one["operation"] == operation]


def text_of(net, profile, *command):
    text = net.run(net.programs.cli, "--profile", net.profile(profile), "risk", *command).stdout
    print(text)
    return text


def check_rules(net):
    check("Default rules" in text_of(net, ADJUSTER, "list"), "the default rules run at first")
    path = pathlib.Path(flagged.write_rules(net))
    refused(net, ADJUSTER, "compliance", "publish", path)
    for _ in range(2):
        check(net.cli(COMPLIANCE, "risk", "publish", path)["rules_version"] == 1, "the same files make one version")
    check(len(recorded(net, "records.list")) >= 2, "publishing is recorded")
    refused(net, COMPLIANCE, "kind", "publish", flagged.write_rules(net, "wrong.json", "need"))
    status, answer = net.post(COMPLIANCE, "/v1/risk/rules", {"rules": path.read_text()})
    check(status == 400 and "prices.json" in answer["message"], f"the node misses the list: {answer}")
    net.cli(ADJUSTER, "risk", "rules", net.root / "all")
    for name in ("rules.json", "prices.json"):
        check((net.root / "all" / name).read_text() == (net.root / name).read_text(), f"{name} is still in force")
    (public,) = net.cli(ADJUSTER, "risk", "rules", "--public", net.root / "public")["files"]
    check([one["id"] for one in json.loads(pathlib.Path(public).read_text())["rules"]] == ["albumin"], "only the public rule")


def check_list(net):
    net.enrol(PERSONS, product=net.publish(bundles.product("tyynb-demo-2026")))
    marked = [flagged.report(net, 1 + i, PERSONS[i], flagged.MARKED) for i in range(3)]
    stopped = flagged.report(net, 4, PERSONS[3], flagged.STOPPED, "hospital-b")
    flags = listed(net)
    check([one["claim"] for one in flags] == [stopped, stopped, *marked], f"stops, then marks by age: {flags}")
    text = json.dumps(flags, ensure_ascii=False) + text_of(net, ADJUSTER, "list") + (net.root / "insurer-a.out").read_text()
    check(not any(word in text for word in ("albumin", flagged.STOPPED, "_fen", *PERSONS)), "list and log have no fact of a bill")
    for state in ("waiting", "all"):
        first = get(net, f"/v1/risk/flags?state={state}&limit=3")
        second = get(net, f"/v1/risk/flags?state={state}&limit=2&after={first['next']}")
        check(first["flags"] + second["flags"] == listed(net, "--state", state) and second["next"] is None, "two pages")
    for profile in (ADJUSTER, COMPLIANCE):
        before = recorded(net, "records.read")
        shown = net.cli(profile, "risk", "show", flags[2]["flag"][:8])
        check(flagged.MARKED in shown["sentence_zh"] and shown["at_risk_fen"] == 100_000, shown)
        check(len(recorded(net, "records.read")) > len(before), "the look is recorded")
    check("1,000.00" in text_of(net, ADJUSTER, "show", flags[0]["flag"]), "the amount at risk")
    return flags


def check_closing(net, flags):
    stop, _, wrong, right, _ = flags
    refused(net, ADJUSTER, "decision", *closing(stop, "unfounded"))
    refused(net, COMPLIANCE, "claims_adjuster", *closing(wrong, "unfounded"))
    refused(net, HOSPITAL, "no such flag", "show", wrong["flag"])
    check(net.cli(ADJUSTER, "risk", *closing(wrong, "confirmed"))["awaits_correction"], "the hospital can correct it")
    body = {"result": "unfounded", "reason": "有医嘱"}
    calls = [net.begin_post(one, f"/v1/risk/flags/{right['flag']}/close", body) for one in (ADJUSTER, "insurer-a-reviewer")]
    check(sorted(net.answer_of(one)[0] for one in calls) == [200, 400], "one of two adjusters closes it")
    check(any(one["action"] == "risk close" for one in get(net, "/v1/audit/staff")["entries"]), "closing is recorded")
    net.cli(ADJUSTER, "claim", "review", stop["claim"], "--verdict", "accept", "--reason", "无适应症", "--refuse-item", "2=无适应症", network.ACCEPT)
    wait_for("the end of the stops", 30, lambda: [one["state"] for one in listed(net)] == ["open", "confirmed"])
    before = net.cli(COMPLIANCE, "risk", "list", "--state", "all")
    net.kill("insurer-a")
    net.start("insurer-a")
    after = net.cli(COMPLIANCE, "risk", "list", "--state", "all")
    check((after["flags"], after["rules"]) == (before["flags"], before["rules"]), "kill -9 changes nothing")
    flagged.report(net, 1, PERSONS[0], "自费药品", more=["--bill-version", 1])
    wait_for("the correction ends the confirmed mark", 30, lambda: len(listed(net)) == 1)


def check_report(net):
    report = net.cli(COMPLIANCE, "risk", "report")
    # The product pays 80 % of the refused 1,000.00.
    check(report["total"] == {"flags": 5, "stops": 2, "open": 1, "confirmed": 3, "unfounded": 1, "confirmed_percent": 75,
                              "saved_fen": 80_000} and report["bills"] == 4, report)
    check({one["rule"]: (one["flags"], one["saved_fen"]) for one in report["by_rule"] if one["flags"]}
          == {"nutrition": (3, 0), "albumin": (1, 80_000), "blood-products": (1, 80_000)}, report)
    check([(one["hospital"], one["flags"]) for one in report["by_hospital"]]
          == [(net.institution("hospital-a"), 3), (net.institution("hospital-b"), 2)], report)
    check((report["by_member"][0]["name"], report["by_member"][0]["confirmed"]) == (ADJUSTER, 3), report)
    check("75 %" in text_of(net, COMPLIANCE, "report"), "the share confirmed")
    check(net.cli(COMPLIANCE, "risk", "report", "--month", "2020-01")["total"]["flags"] == 0, "another month")
    refused(net, COMPLIANCE, "such as", "report", "--month", "2020-13")


def check_staff(net):
    net.cli(HOSPITAL, "risk", "publish", flagged.write_rules(net))
    officer = json.loads(net.profile(HOSPITAL).read_text())["member"]
    (net.root / "staff.csv").write_text(f"login,member,name\nC1,{officer},周敏\nD1,,林涛\n", encoding="utf-8")
    net.cli("hospital-b-registrar", "access", "staff", net.root / "staff.csv")
    for login in ("C1", "D1"):
        flagged.browse(net, login, PERSONS)
    net.cli(HOSPITAL, "risk", "run")
    flags = {one["member_name"]: one for one in listed(net, profile=HOSPITAL)}
    refused(net, HOSPITAL, "about you", *closing(flags["周敏"], "unfounded"))
    other = flags["林涛"]
    shown = net.cli(HOSPITAL, "risk", "show", other["flag"])
    check(shown["access_height"] > 0 and sorted(one["person"] for one in shown["accesses"]) == sorted(PERSONS), shown)
    check("confirmed: 4" in text_of(net, HOSPITAL, "show", other["flag"]), "how many get a notice")
    status, answer = net.post(HOSPITAL, f"/v1/risk/flags/{other['flag']}/close", {"result": "confirmed", "reason": "无关", "count": 3})
    check(status == 400 and "has changed" in answer["message"], answer)
    check(net.cli(HOSPITAL, "risk", *closing(other, "confirmed"))["persons_to_notify"] == 4, "four persons are told")


def test(make, options):
    net = make()
    clock = shifted_clock.install(options, net.root)
    net.start()
    check_rules(net)
    check_closing(net, check_list(net))
    check_report(net)
    check_staff(net)
    check("marks are overdue" not in str(net.status("insurer-a")), "no mark is overdue yet")
    clock.move(31 * 86400)
    wait_for("the warning", 30, lambda: "marks are overdue: 1" in str(net.cli(COMPLIANCE, "node", "status", fine=None)), 0.5)


if __name__ == "__main__":
    network.main(test)
