"""The founding of the network as in docs/operate/install.md: each institution makes its keys and gives away only a card."""

from __future__ import annotations

import pathlib
import re
import shutil

from hosts import Consortium, Host, expect

INSTITUTIONS = {  # public name, kind, address
    "hospital-a": ("First Hospital", "hospital", "10.77.0.11"),
    "hospital-b": ("Second Hospital", "hospital", "10.77.0.12"),
    "insurer-a": ("Harbour Life", "insurer", "10.77.0.13"),
    "bureau": ("Insurance Bureau", "medical_insurance+regulator", "10.77.0.14"),
}
STAFF = {  # by kind of institution, with their roles
    "hospital": {"registrar": ["data_officer"]},
    "insurer": {"registrar": ["data_officer"], "adjuster": ["claims_adjuster"]},
    "medical_insurance+regulator": {"officer": ["data_officer", "attestor", "lawful_access"]},
}


def install_package(consortium: Consortium) -> None:
    """Every host gets the files of the package."""
    for name, (_, _, address) in INSTITUTIONS.items():
        consortium.add_host(name, address)


def found_network(consortium: Consortium) -> None:
    """All build the same genesis from the cards."""
    for name, (public_name, kind, _) in INSTITUTIONS.items():
        make_keys(consortium, consortium[name], public_name, kind)
    cards = sorted(consortium.mail.glob("*.card.json"))
    fingerprints = set()
    for host in consortium.hosts.values():
        genesis = host.disk / "genesis.json"
        built = host.tool("genesis", "build", *cards, "--name", "Health claims", "--output", genesis)
        expect(not built["warnings"], f"nothing is missing: {built}")
        expect(built["protocol_version"] == 4, f"a new network has the newest rules: {built}")
        fingerprints.add(built["fingerprint"])
        host.tool("genesis", "adopt", genesis, host.settings)
    expect(len(fingerprints) == 1, f"all have the same genesis: {fingerprints}")
    for host in consortium.hosts.values():
        configure(host)


def make_keys(consortium: Consortium, host: Host, public_name: str, kind: str, *options: object) -> pathlib.Path:
    """All keys stay on the host; only the card, whose place is returned, goes to the others."""
    if kind == "hospital":
        options += ("--provider-code", f"H999999000{host.address.rpartition('.')[2]}")
    made = host.tool("keys", "new", host.settings, "--short-name", host.name, "--name", public_name, "--kind", kind,
                     "--region", "999999", "--host", host.address, "--test-keystores", *options)
    return pathlib.Path(shutil.copy(made["card"], consortium.mail))


def add_staff(consortium: Consortium) -> None:
    """Employees make their own keys once the network runs."""
    for name, (_, kind, _) in INSTITUTIONS.items():
        enrol_staff(consortium[name], kind)


def enrol_staff(host: Host, kind: str) -> None:
    for name, roles in STAFF[kind].items():
        files = host.people / f"profiles/{host.name}-{name}"
        made = host.ask("security", "member", "new", files, *[f"--role={role}" for role in roles])
        host.ask("security", "member", "enrol", made["request"])


def configure(host: Host) -> None:
    """Gives the files that the keys came with the places of the package, and the administrators their profiles."""
    for file in host.config.parent.iterdir():
        file.rename(host.settings / file.name)
    host.data.mkdir(parents=True)
    text = host.config.read_text(encoding="utf-8")
    for name, value in {"data_directory": host.data, "genesis": "genesis.json"}.items():
        text = re.sub(rf"(?m)^{name} = .*$", f'{name} = "{value}"', text)
    host.config.write_text(text, encoding="utf-8")
    host.people.mkdir()
    shutil.move(host.settings / "profiles", host.people)
    shutil.copy(host.settings / "genesis.json", host.people)
