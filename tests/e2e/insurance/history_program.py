"""examples/ports/history.py says "not treated" only if it has understood every line that may be the person's."""

import json
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

PROGRAM = Path(__file__).resolve().parents[3] / "examples" / "ports" / "history.py"
PERSON = "999999198001010011"
QUESTION = {"person": PERSON, "before": "2026-07-01", "diagnoses": [{"system": "", "first": "C34.1", "last": "C34.3"}]}


def ask(person: str = PERSON, day: str = "2026-03-01", code: str = "C34.2", encoding: str = "utf-8", separator: str = ",") -> object:
    with tempfile.NamedTemporaryFile() as file:
        file.write(f"person,day,diagnosis\r\n{person},{day},{code}\r\n\r\n".replace(",", separator).encode(encoding))
        file.flush()
        done = subprocess.run([sys.executable, PROGRAM, file.name], input=json.dumps(QUESTION), capture_output=True, text=True, check=False)
    return done.stderr if done.returncode else json.loads(done.stdout).get("treated")


class History(unittest.TestCase):
    def test_spellings(self) -> None:
        for line in ({"day": "2026/3/1"}, {"day": "20260630"}, {"day": "2026/6/30 23:59"}, {"day": "2026年3月1日", "encoding": "gbk"},
                     {"code": "C342"}, {"code": " ｃ34.300x001"}, {"code": "I10.x00；C34.1+G73.1*"}, {"encoding": "utf-16", "separator": "\t"},
                     {"person": f"'\u202d{PERSON}"}, {"person": "999999800101001"}):
            self.assertIs(ask(**line), True, line)
        for line in ({"day": "2026/7/1"}, {"day": "2026-10-1"}, {"code": "C349"}, {"day": "", "code": ""}):
            self.assertIs(ask(**line), False, line)
        self.assertIsNone(ask(person="999999198202020021"))

    def test_doubts(self) -> None:
        for line in ({"day": "3/1/2026"}, {"day": ""}, {"day": "2026-06-30T16:00:00Z"}, {"code": "肺癌"}, {"code": "I10,C34.2"},
                     {"person": "9.99999E+17"}, {"person": "999999198001010000"}, {"person": "999999********0011"}, {"person": ""}):
            self.assertIn("line 2: ", str(ask(**line)), line)
        self.assertIn("too few digits", str(ask(code="C34")))


if __name__ == "__main__":
    unittest.main()
