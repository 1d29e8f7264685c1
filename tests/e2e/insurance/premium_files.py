"""examples/ports/premium_files.py with tables as office programs save them. policy_life.py runs it under a node."""

import json
import pathlib
import subprocess
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))
from support import adapters, network
from support.network import check

HOLDER, CHILD, PRODUCT = "99999919910404004X", "999999202104090017", "ab" * 32


def debit(folder, policy, amount):
    """None if the program gave no answer."""
    premium = {"policy": policy * 64, "person": CHILD, "payer": HOLDER, "amount_fen": amount, "product": PRODUCT, "from": "2027-01-01"}
    done = subprocess.run([sys.executable, adapters.EXAMPLES / "premium_files.py", folder], capture_output=True, text=True, check=False,
                          input=json.dumps({"action": "debit", "premiums": [premium]}))
    return json.loads(done.stdout)["answers"][0]["outcome"] if done.returncode == 0 else None


def test(_make, _options):
    for encoding, separator in (("utf-8-sig", ","), ("gb18030", ";"), ("utf-16", "\t")):
        with tempfile.TemporaryDirectory() as name:
            folder = pathlib.Path(name)

            def write(table, *rows):
                (folder / table).write_text("".join(separator.join(row) + "\r\n" for row in rows), encoding=encoding)

            write("relatives.csv", ["家庭共济"], "person holder relation product year agreed".split(), [CHILD, HOLDER.lower(), "子女", PRODUCT, "2027", "2000"])
            check(debit(folder, "1", 1) is None, "a missing table is no refusal")
            for row in (["9.99999E+17", "10"], [HOLDER, "1.234"], [HOLDER]):
                write("balances.csv", ["holder", "balance"], row)
                check(debit(folder, "1", 1) is None, f"nor is the row {row}")
            write("balances.csv", ["Holder", "Balance"], [HOLDER, '"1,000.5"'], ["", ""])
            outcomes = [debit(folder, *one) for one in (("1", 100_000), ("1", 100_000), ("2", 51), ("3", 50), ("4", 100_000))]
            check(outcomes == ["debited", "debited", "balance", "debited", "not_agreed"], f"{encoding}: {outcomes}")


network.main(test)
