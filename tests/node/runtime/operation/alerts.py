"""Checks the alert rules with promtool: their syntax, and with made-up series that each one fires when it should and not
before. Also that they use only metrics which the node has."""

import pathlib
import re
import shutil
import subprocess
import sys

SKIPPED = 77


def names_in(text):
    return set(re.findall(r"\b((?:baolian|process)_[a-z_]+)\b", text))


def main():
    root = pathlib.Path(sys.argv[1])
    rules = root / "packaging" / "prometheus" / "baolian-alerts.yml"
    written = names_in((root / "src/node/runtime/monitoring/metrics.cpp").read_text(encoding="utf-8"))
    expressions = "\n".join(re.findall(r"(?m)^\s+expr: (.*)$", rules.read_text(encoding="utf-8")))
    unknown = names_in(expressions) - written
    if not names_in(expressions) or unknown:
        print(f"the node has no metrics {sorted(unknown)}")
        return 1
    promtool = shutil.which("promtool")
    if promtool is None:
        print("SKIPPED: promtool is not installed (Debian: prometheus)")
        return SKIPPED
    for command in (["check", "rules", rules], ["test", "rules", rules.with_name("baolian-alerts-test.yml")]):
        done = subprocess.run([promtool, *command], text=True, check=False)
        if done.returncode != 0:
            return 1
    return 0


sys.exit(main())
