"""What happens in the consortium, one function a step. Each expects what those before it did."""

from __future__ import annotations

from collections.abc import Callable

from changes import join_hospital, remove_hospital, renew_keys, replace_disk
from claims import compare_nodes, pay_claim
from emergency import return_validators, survive_emergency
from founding import add_staff, found_network, install_package
from hosts import Consortium


def start_nodes(consortium: Consortium) -> None:
    for host in consortium.hosts.values():
        host.start()
    consortium.wait_until_connected()


def stop_nodes(consortium: Consortium) -> None:
    for host in consortium.hosts.values():
        host.stop()


ALL: list[Callable[[Consortium], None]] = [
    install_package,
    found_network,
    start_nodes,
    add_staff,
    pay_claim,
    join_hospital,
    renew_keys,
    replace_disk,
    remove_hospital,
    survive_emergency,
    return_validators,
    compare_nodes,
    stop_nodes,
]
