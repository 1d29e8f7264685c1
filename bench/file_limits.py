"""How quickly files above a limit are refused, and what a node needs for files below the limits.

    python3 bench/file_limits.py build/release/bin [PATTERN OF FORMATS]

The command or node that reads a file has 2 GiB of address space. A node starts anew for each file that it takes,
because freed memory would hide its growth. It first gets one row or stay in the same format, which shows the fixed
cost of a first request. Rows are short, which costs most per byte."""
import argparse
import base64
import dataclasses
import datetime
import io
import itertools
import json
import os
import pathlib
import re
import resource
import shutil
import subprocess
import sys
import time
import zipfile
from typing import Any, Callable

ROOT = pathlib.Path(__file__).resolve().parents[1]
sys.path.insert(0, str(ROOT / "tests" / "e2e"))
from support import network  # noqa: E402
from support.insured_stays import many_stays  # noqa: E402

MIB = 1 << 20
ADDRESS_SPACE = (2048 * MIB, 2048 * MIB)
PRODUCT = ROOT / "examples" / "products" / "tyynb-demo-2026.json"
DAY = datetime.date.today() - datetime.timedelta(days=2)
REGISTRAR, ADJUSTER = "hospital-a-registrar", "insurer-a-adjuster"
STAY_NUMBERS = itertools.count(1)  # a node does less for a stay that it knows
Make = Callable[[], bytes]


def person(n: int) -> str:
    digits = f"999999{1940 + n % 61}{1 + n // 61 % 12:02}{1 + n // 732 % 28:02}{n * 7919 % 997:03}"
    return digits + "10X98765432"[2 * int(digits, 13) % 11]  # 13 and 2 are equal modulo 11


def workbook(rows: str) -> bytes:
    out = io.BytesIO()
    with zipfile.ZipFile(out, "w", zipfile.ZIP_DEFLATED, compresslevel=3) as book:
        book.writestr("xl/workbook.xml", '<workbook xmlns:r="r"><sheets><sheet name="Sheet1" r:id="s"/></sheets></workbook>')
        book.writestr("xl/_rels/workbook.xml.rels", '<Relationships><Relationship Id="s" Type="/worksheet" Target="s.xml"/></Relationships>')
        book.writestr("xl/s.xml", f"<worksheet><sheetData>{rows}</sheetData></worksheet>")
    return out.getvalue()


@dataclasses.dataclass
class Table:
    heading: str
    row: Callable[[int], str]
    made: int = 0  # each file has new rows, or the node would pass them over

    def lines(self, count: int) -> list[str]:
        self.made += count
        return [self.heading, *map(self.row, range(self.made - count, self.made))]

    def csv(self, count: int) -> bytes:
        return "\n".join(self.lines(count)).encode()

    def xlsx(self, count: int) -> bytes:
        cells = "".join(f'<c r="{letter}{{0}}" t="inlineStr"><is><t>{{{i}}}</t></is></c>'
                        for i, letter in enumerate("ABCDEFGH"[:self.heading.count(",") + 1], 1))
        row = f'<row r="{{0}}">{cells}</row>'
        return workbook("".join(row.format(n, *line.split(",")) for n, line in enumerate(self.lines(count), 1)))

    def repeated(self, count: int, more_cells: int = 0) -> bytes:
        more = "," * more_cells + "\n"
        return (self.heading + more).encode() + (self.row(0) + more).encode() * count


PERSONS = Table("身份证号,姓名", lambda n: f"{person(n)},张三")
LOG = Table("time,reader,patient", lambda n: f"{DAY} {n // 3600 % 24:02}:{n // 60 % 60:02}:{n % 60:02},D{n % 97},P{n * 7919 % 9973}")
PATIENTS = Table("patient,number", lambda n: f"Z{n},{person(n)}")
CODES = Table("source,target,target_name", lambda n: f"A{n % 100:02}.{n // 100:04},B{n % 100:02}.{n // 100:04},示例疾病{n}")
BILLS = Table("person,admitted,discharged,diagnosis,total,paid_by_basic,class_c",
              lambda n: f"{person(n)},2026-02-02,2026-02-15,C34.9,{9000 + n * 7919 % 50000},{n % 4000},{n % 997}")


def bundle(stays: int) -> bytes:
    numbers = list(itertools.islice(STAY_NUMBERS, stays))
    return json.dumps(many_stays([person(n) for n in numbers], numbers[0]), ensure_ascii=False, separators=(",", ":")).encode()


def calls(stays: int) -> bytes:
    text = (ROOT / "examples" / "national-interface" / "settled.json").read_text(encoding="utf-8").strip()[1:-1]
    copies = (re.sub(r'"(mdtrt_id|setl_id|invono|msgid)":"', rf"\g<0>{n}", re.sub(r'(?<="certno":")\w+', person(n), text))
              for n in itertools.islice(STAY_NUMBERS, stays))
    return f"[{','.join(copies)}]".encode()


def upload(file: bytes) -> dict[str, str]:
    return {"file_base64": base64.b64encode(file).decode()}


def name_of(file: bytes) -> str:
    return "file.xlsx" if file.startswith(b"PK") else "file.json" if file[:1] in b"[{" else "file.csv"


@dataclasses.dataclass
class Format:
    name: str
    profile: str
    target: str
    sizes: tuple[int, int]
    below: list[Callable[[int], bytes]]
    above: dict[str, Make]
    body: Callable[[bytes], Any] | None = None  # None: the file itself
    command: list[str] = dataclasses.field(default_factory=list)
    above_command: dict[str, Make] = dataclasses.field(default_factory=dict)

    @property
    def node(self) -> str:
        return self.profile.rsplit("-", 1)[0]


def formats(product: str) -> list[Format]:
    begin, end = (str(network.bundles.today() + datetime.timedelta(days=days)) for days in (0, 300))
    return [
        Format("list", ADJUSTER, "/v1/policies/import", (2_500, 9_999), [PERSONS.csv, PERSONS.xlsx],
               {"bytes": lambda: PERSONS.repeated(90_000), "lines": lambda: PERSONS.csv(10_001),
                "rows": lambda: PERSONS.xlsx(10_001), "cells": lambda: PERSONS.repeated(9_000, 50)},
               lambda file: upload(file) | {"product": product, "from": begin, "to": end, "check": True},
               ["policy", "import", "--product", product, "--from", begin, "--to", end],
               {"lines": lambda: PERSONS.csv(1) + b"\n1" * 30_000_000}),
        Format("code table", ADJUSTER, "/v1/code-maps/preview", (16_000, 64_000), [CODES.csv, CODES.xlsx],
               {"bytes": lambda: CODES.repeated(530_000), "lines": lambda: CODES.repeated(200_001), "rows": lambda: CODES.xlsx(200_001),
                "cells": lambda: CODES.repeated(199_000, 8), "codes": lambda: CODES.csv(65_537)},
               lambda file: upload(file) | {"name": "codes"}),
        Format("simulation", ADJUSTER, "/v1/products/simulate", (25_000, 100_000), [BILLS.csv, BILLS.xlsx],
               {"bytes": lambda: BILLS.repeated(310_000), "bills": lambda: BILLS.csv(100_001),
                "rows": lambda: BILLS.xlsx(101_001), "cells": lambda: BILLS.repeated(100_000, 96)},
               lambda file: {"products": [upload(PRODUCT.read_bytes())], "bills": [upload(file) | {"name": name_of(file)}]},
               ["product", "simulate", str(PRODUCT)],
               {"lines": lambda: BILLS.repeated(2_001_001), "cells": lambda: BILLS.repeated(400_000, 500)}),
        Format("FHIR bills", REGISTRAR, "/v1/discharges", (50, 200), [bundle],
               {"bytes": lambda: bundle(1) + b" " * 16 * MIB, "stays": lambda: bundle(1_001),
                "values": lambda: b'{"resourceType":"Bundle","entry":[' + b"{}," * 5_000_000 + b"{}]}"}),
        Format("calls", REGISTRAR, "/v1/discharges", (50, 200), [calls],
               {"bytes": lambda: calls(1) + b" " * 16 * MIB, "stays": lambda: calls(1_001),
                "values": lambda: b'[{"infno":"2301"},' + b"{}," * 5_000_000 + b"{}]"}),
        Format("FHIR bills, only checked", REGISTRAR, "/v1/discharges/check", (250, 1_000), [bundle], {}),
        Format("calls, only checked", REGISTRAR, "/v1/discharges/check", (250, 1_000), [calls], {}),
        # Last, because the node goes on working on what it keeps of them.
        Format("access log", REGISTRAR, "/v1/accesses/his", (50_000, 200_000), [LOG.csv, LOG.xlsx],
               {"lines": lambda: LOG.repeated(1_000_001), "rows": lambda: LOG.xlsx(1_000_001), "events": lambda: b"<1>1 x\n" * 1_000_001},
               None, ["access", "try"], {"bytes": lambda: LOG.repeated(900_000, 280)}),
        Format("patients", REGISTRAR, "/v1/accesses/patients", (50_000, 200_000), [PATIENTS.csv, PATIENTS.xlsx],
               {"lines": lambda: PATIENTS.csv(1) + b"\n1," * 5_000_001}),
    ]


def cpu_of(process: pathlib.Path) -> float:
    return sum(map(int, (process / "stat").read_text().split()[13:15])) / os.sysconf("SC_CLK_TCK")


def memory_of(process: pathlib.Path, field: str) -> int:
    return int((process / "status").read_text().split(field + ":")[1].split()[0]) * 1024


def show(what: str, file: bytes, cpu: float, begin: float, result: str) -> None:
    print(f"| {what} | {name_of(file)[5:]} | {len(file) / MIB:.2f} | {cpu:.2f} | {time.monotonic() - begin:.2f} | {result} |", flush=True)


def process_of(net: network.Network, form: Format) -> pathlib.Path:
    return pathlib.Path("/proc", str(net.processes[form.node].pid))


def post(net: network.Network, form: Format, what: str, file: bytes, is_taken: bool) -> tuple[float, float, str]:
    """The node's CPU seconds, the time at which the request began, and the message of a refusal."""
    resource.prlimit(net.processes[form.node].pid, resource.RLIMIT_AS, ADDRESS_SPACE)
    (net.root / "body").write_bytes(json.dumps(form.body(file)).encode() if form.body else file)
    before, begin = cpu_of(process_of(net, form)), time.monotonic()
    done = net.run(net.programs.load, "--network", net.directory, "--post", net.root / "body", "--target", form.target,
                   "--profile", net.profile(form.profile), fine=None)
    network.check(done.stdout, f"{form.name}, {what}: {done.stderr}{net.tail(form.node)}")
    answer = json.loads(done.stdout)
    network.check((answer["status"] < 300) == is_taken, f"{form.name}, {what}: {str(answer)[:500]}")
    return cpu_of(process_of(net, form)) - before, begin, "" if is_taken else answer["message"][:80]


def measure(net: network.Network, form: Format, write: Callable[[int], bytes], count: int) -> None:
    smallest, file = write(1), write(count)
    net.kill(form.node)
    net.start(form.node)
    network.wait_for("the node", 60, lambda: net.status(form.node)["ready"])
    process = process_of(net, form)
    at_start = memory_of(process, "VmRSS")
    post(net, form, "1", smallest, is_taken=True)
    (process / "clear_refs").write_text("5")  # resets the peak
    fixed = memory_of(process, "VmRSS") - at_start
    cpu, begin, _ = post(net, form, f"{count:,}", file, is_taken=True)
    total = memory_of(process, "VmHWM") - at_start
    by_file, in_all = (f"{size / MIB:.1f} MiB, {size / len(file):.1f} times" for size in (total - fixed, total))
    show(f"{form.name}, {count:,}", file, cpu, begin, f"fixed {fixed / MIB:.1f} MiB; by the file {by_file}; total {in_all}")


def refuse(net: network.Network, form: Format, what: str, file: bytes) -> None:
    path = net.root / name_of(file)
    path.write_bytes(file)
    before, begin = sum(os.times()[2:4]), time.monotonic()
    done = subprocess.run([net.programs.cli, "--json", "--profile", net.profile(form.profile), *form.command, path.name], cwd=net.root,
                          capture_output=True, text=True, preexec_fn=lambda: resource.setrlimit(resource.RLIMIT_AS, ADDRESS_SPACE))
    network.check(done.returncode > 0, f"{form.name}, {what}: exit {done.returncode}")
    show(f"{form.name}, {what}", file, sum(os.times()[2:4]) - before, begin, json.loads(done.stdout)["message"][:80])


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("programs", type=pathlib.Path, help="folder with baolian, baoliand and baolian-load")
    parser.add_argument("formats", nargs="?", default="", help="a regular expression")
    options = parser.parse_args()
    cli = str(options.programs.resolve() / "baolian")
    net = network.Network(argparse.Namespace(cli=cli, node=cli + "d", load=cli + "-load", consensus="pbft"))
    try:
        net.start()
        print("| file | as | MiB | CPU s | wall s | refusal, or growth of the node |\n|---|---|---|---|---|---|")
        for form in formats(net.cli(ADJUSTER, "product", "register", *network.bundles.cover())["product"]):
            if not re.search(options.formats, form.name):
                continue
            for write in form.below:
                for count in form.sizes:
                    measure(net, form, write, count)
            for limit, make in form.above.items():
                what, file = f"too many {limit}", make()
                show(f"{form.name}, {what}", file, *post(net, form, what, file, is_taken=False))
            for limit, make in form.above_command.items():
                refuse(net, form, f"too many {limit} for the command", make())
    finally:
        net.stop()
        shutil.rmtree(net.root)


if __name__ == "__main__":
    main()
