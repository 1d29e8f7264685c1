"""The employees of an institution that began with `keys new`, which makes only administrators."""

ROLES = {"registrar": ["data_officer"], "adjuster": ["claims_adjuster"], "officer": ["data_officer", "attestor", "lawful_access"]}


def enrol(net, node, *names):
    for name in names:
        files = net.profile(f"{node}-{name}").with_suffix("")
        net.cli(f"{node}-security", "member", "new", files, *[f"--role={role}" for role in ROLES[name]])
        net.cli(f"{node}-security", "member", "enrol", f"{files}.request.json")
