"""Protocol version 4: taking a death back restores policies that never began, whatever has happened to their premiums."""
from __future__ import annotations

import json
import subprocess
import sys
from datetime import date
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[1]))
from insurance.policy_life import EXAMPLE, HOSPITAL, INSURER, Scene
from support import network
from support.network import check
from support.settlement_network import City, calendar


def dies(scene, policy):
    scene.by_officer("end", policy, "--reason=death", "--last-day=2026-12-20", "--form=S-31")


def is_alive(scene, policy):
    return scene.by_officer("end", policy, "--reason=alive", "--form=S-32")[2]


def use_accounts(scene, command):
    scene.restart("bureau", meanwhile=lambda: scene.net.configure("bureau", premium_program=json.dumps(command)))


def refunded_premium(scene, command):
    """The first premium is back in its account before the correction, and the second one only afterwards."""
    persons = [scene.person(), scene.person()]
    scene.open_accounts(*persons)
    policies = [scene.enrol([one], scene.family, "own_account")[0] for one in persons]
    for policy in policies:
        scene.expect(policy, state="active")
    dies(scene, policies[0])
    scene.expect(policies[0], state="refunded")
    use_accounts(scene, [sys.executable, "-c", "exit(1)"])
    dies(scene, policies[1])
    scene.expect(policies[1], state="refund_due")
    for policy in policies:
        answer = is_alive(scene, policy)
        check(answer["premiums_returned"] == [policy], f"the insurer learns that it must collect the premium: {answer}")
        scene.expect(policy, state="active", premium_source="cash")
    use_accounts(scene, command)
    scene.city.wait("both accounts have their money back", lambda: [scene.balance(one) for one in persons] == [15000, 15000])


def pending_premium(scene):
    person = scene.person()
    scene.open_accounts(person)
    policy, = scene.enrol([person], scene.family, "own_account", agreed=False)
    dies(scene, policy)
    scene.expect(policy, state="lapsed")
    # The enrolment's request for a debit has then ended.
    scene.restart(INSURER, meanwhile=lambda: None)
    check("premiums_returned" not in is_alive(scene, policy), "nothing was debited")
    scene.agree(person)
    scene.policy("confirm", fine=(0, 1))
    scene.expect(policy, state="active")
    check(scene.balance(person) == 5000, "the restored policy is debited once")


def enrolled_again(scene):
    person = scene.person()
    first, = scene.enrol([person], scene.family)
    dies(scene, first)
    hidden = scene.policy("end", first, "--reason=left", "--last-day=2027-03-01", fine=(3,))
    check("take the death back first" in json.dumps(hidden), f"a death hides no other end: {hidden}")
    second, = scene.policy("enrol", "--product", scene.family, "--person", person, "--from=2027-09-01", "--to=2027-12-20", "--again")["policies"]
    dies(scene, second)
    is_alive(scene, first)
    scene.expect(first, state="ended", to="2027-08-31")
    scene.expect(second, state="active", to="2027-12-20")


def test(_make, options):
    with calendar(options, date(2026, 12, 22)) as days:
        city = City(options, 1, dict.fromkeys((HOSPITAL, "hospital-b", "hospital-c"), "hospital"))
        try:
            city.start()
            scene = Scene(city, days, options.data)
            command = [sys.executable, str(EXAMPLE), str(scene.database)]
            subprocess.run(command, input='{"action": "return", "premiums": []}', text=True, capture_output=True, check=True)
            use_accounts(scene, command)
            refunded_premium(scene, command)
            pending_premium(scene)
            enrolled_again(scene)
        finally:
            city.close(options.keep)


if __name__ == "__main__":
    network.main(test)
