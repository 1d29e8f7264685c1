"""The network on which settlement cases play side by side, each with persons of its own."""
from __future__ import annotations

import itertools
import threading
from dataclasses import dataclass, field
from typing import Iterator

from support.network import check
from support.settlement_files import Json
from support.settlement_network import City


@dataclass
class Site:
    """What the cases of one network share."""
    city: City
    reporters: dict[str, str]  # node by name in the cases
    numbers: Iterator[int] = field(default_factory=itertools.count)
    products: dict[tuple[str, str], str] = field(default_factory=dict)  # by insurer and file
    accounts: dict[tuple[str, str, str], list[Json]] = field(default_factory=dict)  # payouts by insurer, reporter and month
    lock: threading.Lock = field(default_factory=threading.Lock)

    def product(self, insurer: str, file: str) -> str:
        with self.lock:
            if (insurer, file) not in self.products:
                self.products[insurer, file] = self.city.publish(insurer, file)
            return self.products[insurer, file]

    def read_accounts(self) -> None:
        """As the hospitals have them. Both sides must have the sum of these payouts."""
        city = self.city
        insurers = {city.net.institution(name): name for name in city.insurers}
        for reporter in self.reporters.values():
            for account in city.ask(f"{reporter}-compliance", "/v1/accounts")["accounts"]:
                insurer, month = insurers[account["institution"]], account["month"]
                payouts = self.accounts[insurer, reporter, month] = []
                after: str | None = ""
                while after is not None:
                    page = city.ask(f"{reporter}-registrar", f"/v1/accounts/{account['institution']}/{month}" + (after and f"?after={after}"))
                    payouts += page["payouts"]
                    after = page["next"]
                sums = [one["sum_fen"] for one in city.ask(f"{insurer}-compliance", f"/v1/accounts?month={month}")["accounts"]
                        if one["institution"] == city.net.institution(reporter)]
                check(sums == [account["sum_fen"]] == [sum(one["difference_fen"] for one in payouts)],
                      f"account of {insurer} and {reporter} for {month}: the insurer has {sums}, the hospital {account['sum_fen']} with {payouts}")


@dataclass
class Stay:
    number: str
    person: str
    reporter: str
    id: str = ""
    version: int = 0
