"""A new route has a declaration with In and Out (src/node/runtime/api/typed_route.h).

untyped_routes.txt names the older routes that lack one. Lines may only leave it.
"""

import json
import pathlib
import re
import sys

HERE = pathlib.Path(__file__).resolve().parent
ROOT = HERE.parents[1]
DECLARATION = re.compile(r'Route kRoute\{\s*\.method = "(\w+)",\s*\.path = "([^"]+)"(.*?)\n\};', re.S)


def untyped_routes() -> set[str]:
    paths = json.loads((ROOT / "docs/openapi.json").read_text(encoding="utf-8"))["paths"]
    out = {method.upper() + " " + re.sub(r"\{\w+\}", "*", path) for path in paths for method in paths[path]}
    for header in (ROOT / "src/node").rglob("*.h"):
        for method, path, rest in DECLARATION.findall(header.read_text(encoding="utf-8")):
            if re.search(r"\b(struct|using) Out\b", rest):
                out.discard(f"{method} {path}")
    return out


def main() -> int:
    listed = set((HERE / "untyped_routes.txt").read_text(encoding="utf-8").splitlines())
    found = untyped_routes()
    for route in sorted(found - listed):
        print(f"{route}: declare it with In and Out in a header; see typed_route.h")
    for route in sorted(listed - found):
        print(f"{route}: remove it from untyped_routes.txt")
    return int(found != listed)


if __name__ == "__main__":
    sys.exit(main())
