"""The demonstration's discharges, for the stories of the live page."""

import functools

from support import network
import traffic


def publish_code_map(net):
    catalogue = network.bundles.EXAMPLES / "catalog" / "icd10-clinical-to-insurance.json"
    net.cli("bureau-officer", "catalog", "publish", catalogue, fine=(0, 3))  # 3: another story has published it


@functools.cache
def traffic_of(net):
    publish_code_map(net)
    return traffic.Traffic(lambda *command: net.cli(*command, fine=(0, 3)), net.institution, net.root)


def discharge(net, count):
    return [traffic_of(net).discharge() for _ in range(count)]
