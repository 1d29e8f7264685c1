"""Claims are found by person, stay, policy, claim and amount; commands take and print the first digits of ids."""

import json
import pathlib
import re
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import insured_stays
from support import network
from support.network import bundles, check

FIRST, SECOND = "999999198504040046", "999999197003030038"
ADJUSTER, HOSPITAL, AUDITOR = "insurer-a-adjuster", "hospital-a-registrar", "bureau-compliance"


def found(net, profile, *terms):
    return [one["claim"] for one in net.cli(profile, "claim", "search", *terms)["claims"]]


def printed(net, *arguments):
    return net.run(net.programs.cli, "--profile", net.profile(ADJUSTER), *arguments).stdout


def report(net, number, person, amount, stay, *options):
    bundle = bundles.stay(number, person, [("surgery", amount, "A")])
    bundles.resources(bundle, "Encounter")[0]["identifier"][0]["value"] = stay
    file = net.root / "stay.json"
    file.write_text(json.dumps(bundle), encoding="utf-8")
    claim = net.cli(HOSPITAL, "discharge", file, *options)["discharges"][0]["claims"][0]["claim"]
    network.wait_for("the payment", 60, lambda: net.cli(ADJUSTER, "claim", "show", claim)["state"] == "closed")
    return claim


def check_terms(net, a, b, c):
    row = net.cli(ADJUSTER, "claim", "show", a)
    check(net.cli(ADJUSTER, "claim", "search", a[:8].upper())["claims"] == [row], "rows are those of the list")
    known_to_all = [(["--person", FIRST], [b, a]), ([SECOND], [c]), (["--stay", " ｚｙ-2 "], [b]),
                    (["--policy", row["policy"][:9]], [b, a]), ([FIRST, "--state", "void"], [])]
    known_to_parties = [(["ZY-1"], [c, a]), (["--amount", "3112.9"], [a]), (["¥3,112.90"], [a]), (["3112.91"], []),
                        (["--stay", "ZY-1", "--person", SECOND], [c])]
    for profile in (ADJUSTER, HOSPITAL, AUDITOR):
        for terms, wanted in known_to_all + (known_to_parties if profile != AUDITOR else []):
            got = found(net, profile, *terms)
            check(got == wanted, f"{profile} searches {terms}: {got}")
    for profile in ("insurer-b-adjuster", "hospital-b-registrar"):
        for text in (FIRST, "ZY-1", a[:8], row["policy"], "3112.90"):
            check(not found(net, profile, text), f"{profile} finds a claim of others by {text}")
    page = net.post(ADJUSTER, "/v1/claims/search", {"text": FIRST, "limit": 1})[1]
    rest = net.post(ADJUSTER, "/v1/claims/search", {"text": FIRST, "limit": 1, "after": page["next"]})[1]
    check([one["claim"] for one in page["claims"] + rest["claims"]] == [b, a] and not rest["next"], f"{page} {rest}")
    for profile, body, status in ((ADJUSTER, {}, 400), (ADJUSTER, {"claim": a[:7]}, 400), (ADJUSTER, {"text": "x" * 200}, 400),
                                  (ADJUSTER, {"text": "x", "stay": "x"}, 400), (AUDITOR, {"amount_fen": 1}, 403),
                                  (ADJUSTER, {"person": {"value": FIRST[:-1]}}, 400),
                                  ("insurer-a-security", {"text": "ZY-1"}, 403), ("hospital-a-doctor", {"amount_fen": 311290}, 403),
                                  ("insurer-a-registrar", {"amount_fen": 311290}, 403)):
        answer = net.post(profile, "/v1/claims/search", body)
        check(answer[0] == status, f"{body}: {answer}")


def check_recorded(net, claim):
    row = net.cli(ADJUSTER, "claim", "show", claim)
    staff = net.cli("insurer-a-compliance", "audit", "staff")["entries"]
    check(("claim search", FIRST) in [(one["action"], one["about"]) for one in staff], f"the adjuster's search: {staff}")
    check(net.cli(AUDITOR, "claim", "search", FIRST)["access_height"], "an officer's search is on the chain")
    heights = {net.cli(profile, "claim", "search", "3112.90")["access_height"] for profile in (ADJUSTER, HOSPITAL)}
    accesses = net.cli(AUDITOR, "audit", "record", row["record"][:8])["accesses"]
    check(heights <= {one["height"] for one in accesses}, f"a hit by amount is an access: {accesses}")
    check(not found(net, "hospital-a-doctor", "3112.90"), "a refused access shows no claim")
    answer = net.cli("insurer-a-security", "claim", "list", "--amounts", fine=None)
    check("originator_role" in str(answer), f"a refused role is told: {answer}")


def check_short_ids(net, claim):
    row = net.cli(ADJUSTER, "claim", "show", claim[:8])
    for command in (["claim", "list"], ["claim", "show", claim[:8]], ["claim", "explain", claim[:11]], ["payment", "list"],
                    ["policy", "show", row["policy"][:8]], ["claim", "bill", claim[:8]], ["record", "list"]):
        text = printed(net, *command)
        check(not re.search("[0-9a-f]{64}", text), f"{command} prints a whole id: {text}")
    check(f"{claim[:8]} " in printed(net, "claim", "list"), "eight digits are printed")
    check(claim in printed(net, "claim", "list", "--whole-ids"), "unless all are wanted")
    stay = net.cli(HOSPITAL, "stay", "list", "--number", "ZY-2")["stays"][0]["id"]
    check(f"{stay[:8]} " in net.run(net.programs.cli, "--profile", net.profile(HOSPITAL), "stay", "list").stdout, "a stay's digits")
    check(net.cli(HOSPITAL, "stay", "payers", stay[:8])["bill"]["number"] == "ZY-2", "a stay by its first digits")
    check("begins with" not in str(net.cli(ADJUSTER, "feed", "--after", "10000000", fine=(0, 1, 2))), "a block is no id")
    net.cli(HOSPITAL, "consent", "revoke", row["consent"][:8], "--form", "2026-0118")
    hidden = net.cli("insurer-b-adjuster", "claim", "show", claim[:8], fine=(1,))
    check(hidden["code"] == "not_found" and claim not in hidden["message"], f"the claim of another insurer: {hidden}")
    file, twins = net.root / "twin.json", ["abcdef01" + digit * 56 for digit in "12"]
    for rank, twin in enumerate(twins, 70):
        file.write_text(json.dumps(bundles.product("full-indemnity") | {"payer_rank": rank}), encoding="utf-8")
        text = printed(net, "product", "publish", file, "--product", twin, "--version-number", "1")
    check("product abcdef012222 " in text, f"as many digits as tell them apart: {text}")
    refused = net.cli(ADJUSTER, "product", "publish", file, "--product", "abcdef01", fine=(2,))
    check(all(twin in refused["message"] for twin in twins), f"the candidates: {refused}")


def check_mistyped(net):
    """The check character of the first number is wrong, and the second lacks a digit."""
    for number in ("110101199003070001", "11010119900307001"):
        for profile, path, body in ((AUDITOR, "/v1/audit/person", {"person": {"value": number}}),
                                    (ADJUSTER, "/v1/claims/search", {"text": number})):
            status, answer = net.post(profile, path, body)
            check(status == 400 and "number" in answer["message"], f"{path}: {answer}")
    done = net.run(net.programs.cli, "--profile", net.profile(ADJUSTER), "claim", "search", "--person", FIRST[:-1] + "7")
    check("no valid ID number" in done.stderr, f"a test person's number: {done.stderr}")


def test(make, _):
    net = make()
    net.start()
    net.enrol([FIRST, SECOND], product=insured_stays.publish(net, "full-indemnity"))
    # The hospital uses the first number again.
    claims = [report(net, 1, FIRST, 3112.9, "ZY-1"), report(net, 2, FIRST, 500.0, "ZY-2"), report(net, 3, SECOND, 70.0, "ZY-1", network.ACCEPT)]
    check_terms(net, *claims)
    check_short_ids(net, claims[0])
    check_recorded(net, claims[0])
    check_mistyped(net)
    print("claims were found by each term, and by the first digits of ids")


network.main(test)
