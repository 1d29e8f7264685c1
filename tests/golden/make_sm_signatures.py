"""Prints sm/signatures.txt: a verdict, a key, a signature of "message digest", and what the line is about."""
import itertools
import pathlib
import sys

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "e2e"))
from support.sm2 import B, N, P, Key, joined

MESSAGE = b"message digest"
# The key and the nonce of GB/T 32918.5, annex A.
KEY = Key(0x3945208F7B2144B13F36E38AC6D39F95889393692860B51A42FB81EF4DF7C5B8)
GOOD = KEY.sign(MESSAGE, 0x59276E27D506861A16680F3AD9C02DCCEF3CC1FA3CDBE4CE6D54B80DEAC1BC21)
R, S = int.from_bytes(GOOD[:32], "big"), int.from_bytes(GOOD[32:], "big")


def first(values, fits):
    return next(one for one in values if fits(one))


def is_on_curve(x):
    return pow(x ** 3 - 3 * x + B, (P - 1) // 2, P) == 1


def main():
    short = first(map(Key, itertools.count(2)), lambda key: key.public[1] == 0)
    even = first(map(Key, itertools.count(2)), lambda key: key.public[0] == 3)
    signatures = (KEY.sign(MESSAGE, nonce) for nonce in itertools.count(2))
    for verdict, key, signature, about in (
            ("valid", KEY.public, GOOD, "the standard's example"),
            ("valid", even.public, even.sign(MESSAGE, 5), "y is even"),
            ("valid", short.public, short.sign(MESSAGE, 5), "x begins with a zero byte"),
            ("valid", KEY.public, first(signatures, lambda one: one[0] == 0), "r begins with a zero byte"),
            ("valid", KEY.public, first(signatures, lambda one: one[32] == 0), "s begins with a zero byte"),
            ("invalid", KEY.public, joined(0, S), "r is 0"),
            ("invalid", KEY.public, joined(R, 0), "s is 0"),
            ("invalid", KEY.public, joined(N, S), "r is n"),
            ("invalid", KEY.public, joined(R, N), "s is n"),
            ("invalid", KEY.public, joined(R, N - R), "r + s is n"),
            ("invalid", KEY.public, joined(R, N - S), "s is negated"),
            ("invalid", b"\3" + joined(P + first(itertools.count(), is_on_curve)), GOOD, "x is not below p"),
            ("invalid", b"\3" + joined(first(itertools.count(), lambda x: not is_on_curve(x))), GOOD, "x is off the curve"),
            ("invalid", b"\3" + KEY.public[1:], GOOD, "the other parity"),
            ("invalid", b"\6" + KEY.public[1:], GOOD, "an encryption key"),
            ("invalid", KEY.public, KEY.sign(MESSAGE, 5, b"1234567812345679"), "another identifier"),
            ("invalid", KEY.public, KEY.sign(MESSAGE, 5, b""), "no identifier"),
            ("invalid", bytes.fromhex("013b6a27bcceb6a42d62a3a8d02a6f0d73653215771de243a63ac048a18b59da29"),
             bytes.fromhex("5b20595526bea746812dcebcb85122b5cb77c6d985d17f12d690156e6430fd11"
                           "e6b1c89a53ec3512796fb9d4dcc509316053e29fa8e55854f845a4e2287db205"), "a valid signature of the other suite")):
        print(verdict, key.hex(), signature.hex(), about)


if __name__ == "__main__":
    main()
