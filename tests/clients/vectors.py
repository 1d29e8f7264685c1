"""Prints the header of each METHOD TARGET HEX_BODY, with the inputs of docs/reference/request-vectors.md."""

import pathlib
import sys

from nacl import signing

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2] / "examples" / "clients"))
from baolian_client import authorization  # noqa: E402

counted = bytes(range(96))
for method, target, body in zip(sys.argv[1::3], sys.argv[2::3], sys.argv[3::3]):
    print(authorization(signing.SigningKey(counted[:32]), counted[32:64], counted[64:], method, target, bytes.fromhex(body), 1700000000123, counted[:16]))
