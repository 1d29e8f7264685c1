"""What the running nodes of a network cost, by the kernel's counters."""
from __future__ import annotations

import contextlib
import os
import re
import statistics
import time
from pathlib import Path

from support.network import Network
from support.operator_view import address_of

MIB = 1 << 20
TICKS = os.sysconf("SC_CLK_TCK")


def number_after(label: str, text: str) -> int:
    """ss leaves out a counter that is 0."""
    found = re.search(rf"\b{label}\s*(\d+)", text)
    return int(found[1]) if found else 0


def size_of(folder: Path, suffixes: tuple[str, ...] = ("",)) -> int:
    size = 0
    for parent, _, names in os.walk(folder):
        for name in names:
            with contextlib.suppress(FileNotFoundError):  # a running node deletes files
                size += Path(parent, name).stat().st_size if name.endswith(suffixes) else 0
    return size


def read_process(pid: int) -> dict[str, float]:
    stat, status, io = (Path(f"/proc/{pid}/{name}").read_text() for name in ("stat", "status", "io"))
    user, system = stat.rpartition(")")[2].split()[11:13]
    return {"processor": (int(user) + int(system)) / TICKS, "memory": 1024 * number_after("VmRSS:", status),
            "peak": 1024 * number_after("VmHWM:", status), "written": number_after("write_bytes:", io)}


def read_links(net: Network) -> dict[tuple[str, str, str], tuple[int, int]]:
    """Bytes sent and received on each connection between nodes, by node and both addresses."""
    names = {process.pid: name for name, process in net.processes.items()}
    mesh = {"{}:{}".format(*address_of(net, name, "mesh_listen")) for name in net.processes if "mesh_listen" in net.data(name).with_name("node.toml").read_text()}
    links = {}
    for line in net.run("ss", "--tcp", "--info", "--numeric", "--processes", "--no-header", "--oneline", "state", "established").stdout.splitlines():
        local, remote = line.split()[2:4]
        name = names.get(number_after("pid=", line))
        if name and mesh & {local, remote}:
            links[name, local, remote] = number_after("bytes_sent:", line), number_after("bytes_received:", line)
    return links


class Counters:
    def __init__(self, net: Network) -> None:
        self.links = read_links(net)
        self.nodes = {name: read_process(process.pid) | {"files": size_of(net.data(name))} for name, process in net.processes.items()}
        self.time = time.monotonic()
        user, nice, system, _, _, irq, softirq = map(int, Path("/proc/stat").read_text().split()[1:8])
        self.busy_s = (user + nice + system + irq + softirq) / TICKS


def costs_of(name: str, before: Counters, after: Counters, blocks: int) -> dict[str, float]:
    seconds = after.time - before.time
    old, new = before.nodes[name], after.nodes[name]
    sent, received = (sum(count[way] - before.links.get(link, (0, 0))[way] for link, count in after.links.items() if link[0] == name) / 1000
                      for way in (0, 1))
    return {"processor, ms/s": 1000 * (new["processor"] - old["processor"]) / seconds,
            "memory at the end, MiB": new["memory"] / MIB,
            "memory at most, MiB": new["peak"] / MIB,
            "upload to nodes, kB/s": sent / seconds,
            "upload to nodes, kB a block": sent / max(blocks, 1),
            "download from nodes, kB/s": received / seconds,
            "disk writes, kB/s": (new["written"] - old["written"]) / 1000 / seconds,
            "growth of all files, MiB": (new["files"] - old["files"]) / MIB}


def print_costs(groups: dict[str, list[str]], before: Counters, after: Counters, blocks: int) -> None:
    costs = [[costs_of(name, before, after, blocks) for name in names] for names in groups.values()]
    print("\n" + " " * 28 + "".join(f"{group + ': mean':>18}{'highest':>10}" for group in groups))
    for what in costs[0][0]:
        columns = ([node[what] for node in group] for group in costs)
        print(f"{what:28}" + "".join(f"{statistics.mean(values):18,.1f}{max(values):10,.1f}" for values in columns))
    if before.links.keys() - after.links.keys():
        print("The traffic is understated: connections between nodes were closed, and their counters are gone.")
    seconds = after.time - before.time
    used = sum(node["processor"] - before.nodes[name]["processor"] for name, node in after.nodes.items())
    print(f"\nall nodes: {blocks:,} blocks in {seconds:.0f} s, {sum(node['memory'] for node in after.nodes.values()) / MIB:,.0f} MiB, "
          f"{used / seconds:.2f} of {os.cpu_count()} cores; clients and other programs: {max(0, after.busy_s - before.busy_s - used) / seconds:.2f} cores")
