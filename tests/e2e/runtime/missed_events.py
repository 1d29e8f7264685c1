"""Nodes miss the events of a day, in three ways. They do all owed work once, and then no controller has work waiting."""
from __future__ import annotations

import argparse
import json
import pathlib
import shutil
import sys
from datetime import date, timedelta

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import adapters, network
from consortium.backup import backup, restore
from support.network import check
from insurance.policy_life import ADJUSTER, CLERK, HOSPITAL, INSURER, OFFICER, Scene, product
from runtime.recovery import config, start, stop, use_accounts_program
from support.settlement_network import City, bill, calendar

BUREAU = "bureau"
BALANCE_FEN, PREMIUM_FEN = 15_000, 10_000
NOTICES = {(HOSPITAL, "filed"): 2, (INSURER, "decided"): 2, (INSURER, "paid"): 2, (BUREAU, "policy_ended"): 1}


class Gaps:
    def __init__(self, scene: Scene) -> None:
        self.scene, self.city, self.net = scene, scene.city, scene.net
        self.payer, self.leaver = scene.person(), scene.person()
        self.payments: list[tuple[str, int]] = []
        scene.open_accounts(self.payer, self.leaver, balance=BALANCE_FEN)

    def next_day(self) -> None:
        self.scene.days.go_to(self.scene.days.today + timedelta(days=1))

    def expect_payment(self, person: str, fen: int) -> None:
        self.payments.append((person, fen))
        self.scene.paid(person, fen)
        self.city.wait("the notice of the payment", lambda: self.scene.notices(INSURER, "paid") >= len(self.payments))

    def contents(self, name: str) -> set[str]:
        return {one.name for one in self.net.data(name).glob("contents/*.content")}

    def publish_without(self, name: str, rank: int) -> None:
        self.city.publish(INSURER, self.scene.file(json.dumps(product("full-indemnity", ["cash"], payer_rank=rank))))
        check(self.contents(name) < self.contents(INSURER), f"{name} lacks the new product")

    def expect_contents(self, name: str) -> None:
        self.city.wait(f"{name} has all products", lambda: self.contents(name) == self.contents(INSURER))

    def restore(self) -> None:
        """The insurer's disk is lost while a debit is open. Then a claim is filed."""
        scene, net = self.scene, self.net
        patient, today = scene.person(), scene.days.today.isoformat()
        scene.enrol([patient], scene.family, first=today)
        scene.failure.touch()
        policy = scene.enrol([self.payer], scene.family, "own_account")[0]
        scene.bureau_warns("premium_program failed")
        made = backup(net, INSURER)
        self.city.follow(HOSPITAL, INSURER)
        net.kill(INSURER)
        home = config(net, INSURER).parent
        passphrase = (home / "passphrase").read_text()
        shutil.rmtree(home)
        invoice = {"number": "1", "public": "0", "items": [{"name": "耗材", "class": "C", "amount": "812.37"}]}
        stay = bill("ZY-restore", patient, {"from": today, "to": today, "invoices": [invoice]})
        check(net.cli(CLERK, "discharge", scene.file(json.dumps(stay)))["discharges"][0]["claims"], "the stay has a claim")
        self.next_day()
        restore(net, made, "--to", home)
        (home / "passphrase").write_text(passphrase)
        scene.failure.unlink()
        start(scene, INSURER, "--join")
        scene.expect(policy, state="active")
        net.resume(INSURER)
        self.expect_payment(patient, 81_237)

    def kill(self) -> None:
        """The hospital is killed. Then its patient's premium is debited, and a product is published."""
        scene = self.scene
        patient, today = scene.person(), scene.days.today.isoformat()
        scene.open_accounts(patient)
        scene.sql("UPDATE relatives SET year = ? WHERE holder = ?", scene.days.today.year, patient)
        scene.failure.touch()
        policy = scene.enrol([patient], scene.family, "own_account", first=today)[0]
        check(not scene.report(patient, today, "431.19").get("claims"), "the stay has no claim yet")
        self.net.kill(HOSPITAL)
        scene.failure.unlink()
        scene.expect(policy, state="active")
        self.publish_without(HOSPITAL, rank=31)
        self.next_day()
        start(scene, HOSPITAL)
        self.expect_payment(patient, 43_119)
        self.expect_contents(HOSPITAL)

    def snapshot(self) -> None:
        """A paid policy ends, and a product is published, in blocks that the bureau skips."""
        scene, net = self.scene, self.net
        policy = scene.enrol([self.leaver], scene.family, "own_account")[0]
        scene.expect(policy, state="active")
        ending = net.root / "ending.json"
        scene.policy("end", policy, "--reason", "request", "--form", "F-1", "--output", ending)
        scene.policy("approve", ending, profile=OFFICER)
        stop(net, BUREAU)
        scene.policy("send", ending)
        scene.expect(policy, state="refund_due")
        self.publish_without(BUREAU, rank=32)
        last = net.status(INSURER)["certified_height"]
        self.next_day()

        def has_snapshots() -> bool:
            net.cli(ADJUSTER, "product", "register", "--from", "2027-01-01", "--to", "2027-12-31")
            return all(any(one.name.isdigit() and int(one.name) > last for one in net.data(name).glob("snapshots/*")) for name in net.processes)

        self.city.wait("the others have a newer snapshot", has_snapshots)
        start(scene, BUREAU, "--join")
        self.city.wait("the bureau has begun with the snapshot", lambda: (net.status(BUREAU, quiet=True) or {}).get("base_height", 0) > last)
        scene.expect(policy, state="refunded")
        self.expect_contents(BUREAU)
        self.city.wait("the person learns of the end", lambda: scene.notices(BUREAU, "policy_ended"))

    def replay(self) -> None:
        """After a reindex, nodes get the skipped events of the work that they have done."""
        net = self.net
        for name in (INSURER, BUREAU):
            if not net.status(name).get("base_height"):
                continue
            self.city.wait(f"{name} has the skipped blocks", lambda: "are in archive/" in net.tail(name, lines=1000))
            stop(net, name)
            net.run(net.programs.node, "--config", config(net, name), "--reindex")
            start(self.scene, name)

    def done_once(self) -> None:
        scene = self.scene
        check(sorted(scene.payments()) == sorted(self.payments), f"one order for each claim: {scene.payments()}")
        balances = scene.balance(self.payer), scene.balance(self.leaver)
        check(balances == (BALANCE_FEN - PREMIUM_FEN, BALANCE_FEN), f"one premium is debited, and one is back: {balances}")
        notices = {key: scene.notices(*key) for key in NOTICES}
        check(notices == NOTICES, f"each notice is sent once: {notices}")

    def waiting(self, name: str) -> list[dict[str, object]]:
        controllers = self.net.status(name).get("controllers")
        check(controllers, f"{name} shows its controllers")
        return [one for one in controllers if one["waiting"]]

    def nothing_waits(self) -> None:
        for name in self.city.nodes:
            try:
                self.city.wait(f"{name} has done its work", lambda: not self.waiting(name))
            except network.Failed as failed:
                raise network.Failed(f"{failed}: {self.waiting(name)}") from failed


def test(_make: object, options: argparse.Namespace) -> None:
    with calendar(options, date(2026, 12, 22)) as days:
        city = City(options, 1, dict.fromkeys((HOSPITAL, "hospital-b", "hospital-c"), "hospital"))
        network.NODES[:] = city.nodes
        try:
            for name in city.nodes:
                city.net.configure(name, snapshot_heights=8, snapshot_gap_s=0)
            adapters.send_notices(city.net)
            city.start()
            scene = Scene(city, days, options.data)
            use_accounts_program(scene)
            gaps = Gaps(scene)
            for step in (gaps.restore, gaps.kill, gaps.snapshot, gaps.done_once, gaps.replay, gaps.nothing_waits, gaps.done_once):
                step()
                print(f"{step.__name__}: ok", flush=True)
        except network.Failed:
            print(*(f"--- {name}\n{city.net.tail(name)}" for name in (BUREAU, INSURER, HOSPITAL)), sep="\n")
            raise
        finally:
            city.close(options.keep)


if __name__ == "__main__":
    network.main(test)
