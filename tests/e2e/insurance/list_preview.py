"""The preview of a list: what it shows, who must confirm it, and options that are saved for a sender."""

import base64
import json
import os
import pathlib
import pty
import subprocess
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import insured_stays
from support import network
from support.network import bundles, check
from support.settlement_files import ROOT

OFFICER, OFFICE = "bureau-officer", "insurer-a-registrar"
PERSONS = ["999999198001010011", "999999198202020021", "999999198403030031", "999999198604040041"]
# For each list of the office files and inputs: the first letter of each line's result, or words of the stop.
SAMPLES = {"office-files/list-checkbox-false.xlsx": "-ir", "office-files/list-merged-leavers.xlsx": "-irr",
           "office-files/list-filtered.xlsx": "hidden", "office-files/list-struck-out.xlsx": "line 3: struck out",
           "office-files/list-two-sections.csv": "--i--r", "office-files/list-heading-in-two-rows.xlsx": "--r",
           "office-files/list-main-insured.csv": "-r", "office-files/list-second-sheet.xlsx": "--sheet 2",
           "office-files/list-formulas-without-values.xlsx": "line 3: a formula", "office-files/list-backslashes.xlsx": "-i",
           "office-files/list-web-page.xls": "a web page", "office-files/list-invisible-character.csv": "-r",
           "office-files/list-travel-permit.csv": "-i", "office-files/list-day-in-utc.csv": "-i",
           "office-files/agreed-one-says-no.csv": "-ir", "inputs/persons-newborn-without-number.csv": "-ir",
           "inputs/persons-number-in-a-note.csv": "-i", "inputs/persons-rounded-by-a-spreadsheet.csv": "-rr",
           "inputs/persons-title-and-total.csv": "--ii-", "reported/list-long-names.csv": "-iii"}


def write(net, *lines, name="list.csv", encoding="utf-8"):
    (net.root / name).write_text("\n".join(lines) + "\n", encoding=encoding)
    return net.root / name


def facts(stop):
    return [(one["name"], one["text"]) for one in stop["task"]["facts"]]


def check_samples(net, data):
    for name, wanted in SAMPLES.items():
        done = net.run(net.programs.cli, "--json", "policy", "import", data / name, "--check", "--product", ROOT / "examples/products/employees.json",
                       "--premium-class", "1", "--from", "2027-01-01", "--to", "2027-12-31", "--refused", net.root / "refused.xlsx", fine=None)
        answer = json.loads(done.stdout)
        found = "".join("-" if line["result"] == "row" else line["result"][0] for line in answer.get("lines", []))
        check(found == wanted or (not found and wanted in answer["message"]), f"{name}: {found or answer}, not {wanted}")
        check("--accept" not in done.stderr, f"{name} needs no confirmation: {done.stderr}")


def agreed(net, file, *more, to="2099-12-31"):
    return ["consent", "agreed", file, "--grantee", net.institution("insurer-a"), "--to", to, *more]


def has_agreed(net, product, person):
    answer = net.cli(OFFICE, "policy", "enrol", "--product", product, *bundles.cover(), "--person", person)
    return answer["attested"]


def check_script(net, product):
    lines = ["姓名,身份证号,电话,回访", f"甲,{PERSONS[0]},13800000001,是", f"乙,{PERSONS[1]},13800000002,否"]
    file = write(net, *lines)
    stop = net.cli(OFFICER, *agreed(net, file), fine=(2,))
    check(("unknown_column", "D 回访: “是”, “否”") in facts(stop), f"both values are shown: {stop}")
    check(("column_not_read", "C 电话") in facts(stop) and "1380000" not in str(stop), f"a script's log gets no particulars: {stop}")
    check(not has_agreed(net, product, PERSONS[1]), "nothing is recorded")
    accept = ["--accept", stop["fingerprint"]]
    sections = write(net, "序号,姓名,身份证号", f"1,甲,{PERSONS[0]}", "另议人员,,", f"2,乙,{PERSONS[1]}", name="sections.csv")
    check(("unknown_row", "3: “另议人员”") in facts(net.cli(OFFICER, *agreed(net, sections), fine=(2,))), "an unknown row asks")
    for what, command in (("another last day", agreed(net, file, *accept, to="2098-12-31")),
                          ("other rows", agreed(net, file, *accept, "--rows", "ignore=2")),
                          ("other bytes", agreed(net, write(net, *lines, "", name="other.csv"), *accept))):
        check(net.cli(OFFICER, *command, fine=(1, 2))["code"] == "request_conflict", f"the fingerprint does not fit {what}")
    renamed = write(net, *lines, name="no-consent.csv")
    check(net.cli(OFFICER, *agreed(net, renamed, *accept))["taken"] == 2, "the file's name is not read")
    check(has_agreed(net, product, PERSONS[0]), "the accepted list is recorded")


def check_terminal(net, product):
    for person, answer, is_taken in ((PERSONS[2], b"n\n", False), (PERSONS[3], b"y\n", True)):
        screen, terminal = pty.openpty()
        os.write(screen, answer)
        command = [net.programs.cli, "--profile", net.profile(OFFICER), *agreed(net, write(net, "身份证号,部门", f"{person},装配"))]
        done = subprocess.run(command, stdin=terminal, stderr=terminal, stdout=subprocess.PIPE, timeout=60)
        shown = os.read(screen, 10_000).decode()
        os.close(screen)
        os.close(terminal)
        check("1 taken, 0 refused" in shown and "装配" in shown and "Go on" in shown, f"a terminal shows and asks: {shown}")
        check((done.returncode == 0) == is_taken == has_agreed(net, product, person), f"{answer} counts")


def check_sender(net):
    file = write(net, "某号,回访", f"{PERSONS[0]},是", f"{PERSONS[1]},否", encoding="utf-16-le")
    check("--encoding" in net.cli(OFFICER, *agreed(net, file), fine=(1, 2))["message"], "the encoding is not guessed")
    save = [OFFICER, "sender", "save", "社区"]
    check("cannot be saved" in net.cli(*save, file, "--encoding", "UTF-16LE", "--rows", "ignore=3", fine=(1, 2))["message"], "lines are not saved")
    options = [file, "--encoding", "UTF-16LE", "--columns", "number=A,status=B"]
    check("--for" in net.cli(*save, *options, fine=(1, 2))["message"], "options need their purpose")
    net.cli(*save, *options, "--for", "received")
    net.cli(OFFICER, *agreed(net, file, "--sender", "社区"), fine=(1, 2))  # those of another purpose do not apply
    net.cli(*save, *options, "--for", "agreed")
    check(net.cli(OFFICER, *agreed(net, file, "--sender", "社区"))["taken"] == 1, "the saved options apply")
    net.cli(OFFICER, *agreed(net, file), fine=(1, 2))
    net.cli(OFFICER, *agreed(net, file, "--sender", "nobody"), fine=(2,))
    net.cli(*save, "--member", json.loads(net.profile(OFFICER).read_text())["member"])
    net.kill("bureau")
    net.start("bureau")
    network.wait_for("the bureau", 60, lambda: net.status("bureau")["ready"])
    check(net.cli(OFFICER, *agreed(net, file))["taken"] == 1, "by default for the member, also after a crash")
    _, answer = net.post(OFFICER, "/v1/lists/check", upload(file) | {"purpose": "agreed", "to": "2099-12-31"})
    check([line["person"] for line in answer["lines"]] == [PERSONS[0], ""], f"also in a request: {answer}")
    other = write(net, "身份证号,再访", f"{PERSONS[0]},是", name="other.csv", encoding="utf-8-sig")
    check("fingerprint" in net.cli(OFFICER, *agreed(net, other), fine=(2,)), "another heading has no saved options")
    check(net.cli(OFFICER, "sender", "remove", "社区")["removed"] and not net.cli(OFFICER, "sender", "list")["senders"], "it is removed")


def upload(file):
    return {"file_base64": base64.b64encode(file.read_bytes()).decode()}


def check_requests(net, product):
    cover = bundles.cover()
    file = write(net, "身份证号,所选", "999999197003030038,甲")
    for profile, path, body, shows in ((OFFICER, "/v1/lists/check", {"purpose": "received"}, "preview"),
                                       (OFFICE, "/v1/policies/import", {"product": product, "from": cover[1], "to": cover[3]}, "check")):
        body |= upload(file)
        _, stop = net.post(profile, path, body)
        check(stop.get("code") == "confirmation_needed", f"{path} stops: {stop}")
        preview = net.post(profile, path, body | {shows: True})[1]["preview"]
        check(preview["needs_accept"] and preview["unread"][0]["values"] == ["甲"] and preview["fingerprint"] == stop["fingerprint"], preview)
        check(net.post(profile, path, body | {"accept": "00" * 32})[1].get("code") == "request_conflict", f"{path} compares the fingerprint")
        _, answer = net.post(profile, path, body | {"accept": stop["fingerprint"]})
        check(answer["preview"]["persons"] == 1, f"{path} goes on: {answer}")
    check(answer["counts"]["insured"] == 1, f"only the accepted request insured the person: {answer}")
    command = [OFFICE, "policy", "import", file, "--product", product, *cover]
    fingerprint = net.cli(*command, fine=(2,))["fingerprint"]
    check(fingerprint in net.run(net.programs.cli, "--profile", net.profile(OFFICE), *command[1:], "--check").stderr, "a check names the fingerprint")
    check(net.cli(*command, "--accept", fingerprint)["counts"]["already"] == 1, "the command takes it")


def check_bills(net):
    clerk = "hospital-a-registrar"

    def bill(number, encoding="gb18030"):
        stay = bundles.as_of_today(bundles.stay(number, PERSONS[number], [("床位费", 100.0, "A")]))
        return write(net, json.dumps(stay, ensure_ascii=False), name=f"bill-{number}.json", encoding=encoding)
    check("--encoding" in net.cli(clerk, "discharge", bill(0), fine=(1, 2))["message"], "the encoding of a bill is not guessed")
    net.cli(clerk, "sender", "save", "his", "--encoding", "GB18030")
    net.cli(clerk, "discharge", bill(0), "--sender", "his")
    net.cli(clerk, "counter", "preview", bill(1), "--encoding", "GB18030")
    net.cli(clerk, "sender", "save", "his", "--member", json.loads(net.profile(clerk).read_text())["member"])
    draft = net.cli(clerk, "counter", "send", bill(1))
    net.cli(clerk, "counter", "settle", draft["id"], "--draft", "--wait-ms", 0)
    net.cli(clerk, "discharge", bill(2), bill(3, "utf-8-sig"))
    for number in range(4):
        again = net.cli(clerk, "discharge", bill(number, "utf-8"), "--encoding", "UTF-8")["discharges"][0]
        check(again["repeated"], f"the bill is the same as in UTF-8: {again}")
    for more in ([], ["--sender", "his"]):
        check("valid UTF-8" in net.cli(clerk, "discharge", bill(0, "utf-8"), *more, fine=(1, 2))["message"], "a saved encoding garbles no UTF-8")


def test(make, options):
    net = make()
    data = pathlib.Path(options.data)
    has_samples = all((data / name).exists() for name in SAMPLES)
    if has_samples:
        check_samples(net, data)
    net.start()
    product = insured_stays.publish(net, "full-indemnity")
    check_script(net, product)
    check_terminal(net, product)
    check_sender(net)
    check_requests(net, product)
    check_bills(net)
    print(f"sample lists: {'read' if has_samples else 'skipped, they are not there'}")


network.main(test)
