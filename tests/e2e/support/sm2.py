"""SM2 signatures (GB/T 32918.2) for tests. It is slow, and does not hide the key from timing."""
import hashlib
import secrets

P = 0xFFFFFFFEFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFF00000000FFFFFFFFFFFFFFFF
B = 0x28E9FA9E9D9F5E344D5A9E4BCF6509A7F39789F515AB8F92DDBCBD414D940E93
N = 0xFFFFFFFEFFFFFFFFFFFFFFFFFFFFFFFF7203DF6B21C6052B53BBF40939D54123
G = (0x32C4AE2C1F1981195F9904466A39C9948FE30BBFF2660BE1715A4589334C74C7, 0xBC3736A2F4F6779C59BDCEE36B692153D0A9877CC62A474002DF32E52139F0A0)


def add(a, b):
    """Of two points that are not each other's negative."""
    slope = 3 * (a[0] ** 2 - 1) * pow(2 * a[1], -1, P) if a == b else (b[1] - a[1]) * pow(b[0] - a[0], -1, P)
    x = (slope ** 2 - a[0] - b[0]) % P
    return x, (slope * (a[0] - x) - a[1]) % P


def times_generator(scalar):
    out = G
    for bit in bin(scalar)[3:]:
        out = add(out, out)
        if bit == "1":
            out = add(out, G)
    return out


def joined(*numbers):
    return b"".join(one.to_bytes(32, "big") for one in numbers)


class Key:
    def __init__(self, scalar=None):
        self.scalar = scalar or 1 + secrets.randbelow(N - 2)
        self.point = times_generator(self.scalar)
        self.public = bytes([3 + self.point[1] % 2]) + joined(self.point[0])

    def sign(self, message, nonce=None, signer=b"1234567812345678"):
        z = hashlib.new("sm3", (8 * len(signer)).to_bytes(2, "big") + signer + joined(P - 3, B, *G, *self.point)).digest()
        nonce = nonce or 1 + secrets.randbelow(N - 1)
        r = (int.from_bytes(hashlib.new("sm3", z + message).digest(), "big") + times_generator(nonce)[0]) % N
        return joined(r, pow(1 + self.scalar, -1, N) * (nonce - r * self.scalar) % N)
