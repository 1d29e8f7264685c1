#!/usr/bin/env python3
"""Compares the catalogue of causes (src/messages/README.md) with the messages in the sources. Arguments limit it to those folders."""
import errno
import json
import os
import pathlib
import re
import sys
from collections.abc import Iterator

ROOT = pathlib.Path(__file__).resolve().parents[2]
# Where requests and files of users are refused.
FOLDERS = ("src/node", "src/formats", "src/claims", "src/attestation", "tools/cli")
# Faults of machines and of other nodes. The text of the code tells a user all that helps, and an operator reads the message.
TECHNICAL = re.compile(r"Errc::(internal|io_failed|\w+_corrupt|bad_(message|block|commitment|proof|signature|certificate|group_element)"
                       r"|config_invalid|cannot_open|closed|wrong_(chain|epoch)|not_canonical|truncated|peer_unknown)\b")
LITERAL = r'"(?:[^"\\\n]|\\.)*"'
TOKEN = re.compile(rf"//[^\n]*|R\"\((?s:.*?)\)\"|'(?:[^'\\\n]|\\.)'|(?:{LITERAL}\s*)+|\w+\(|[()]")
GAP = re.compile(r"\{[\w:]+\}|…")


def text_of(token: str) -> str:
    joined = token[3:-2] if token.startswith("R") else "".join(one[1:-1] for one in re.findall(LITERAL, token))
    return joined.replace('\\"', '"').replace("\\n", "\n")


def is_text(token: str) -> bool:
    return token.startswith(('"', 'R"'))


def errors_in(source: str, makers: set[str]) -> Iterator[tuple[int, str]]:
    """The line and the literals of each call that makes an error. An error that only adds a place to another one has that cause."""
    tokens = list(TOKEN.finditer(source))
    for place, call in enumerate(tokens):
        if call[0][:-1] not in makers:
            continue
        depth, texts = 0, []
        for token in tokens[place:]:
            if is_text(token[0]):
                texts.append(text_of(token[0]))
            elif not token[0].startswith(("//", "'")):
                depth += 1 if token[0].endswith("(") else -1
            if depth == 0:
                break
        whole, message = source[call.start():token.end()], "{}".join(texts)
        passes_on = re.search(r"(\.|->)(context|message|reason)\b", whole) or message.startswith(". ")
        if re.search(r"[a-z] [a-z]+ [a-z]", message) and not passes_on and not TECHNICAL.search(whole):
            yield source.count("\n", 0, call.start()) + 1, message


def pieces_of(pattern: str) -> list[str]:
    return [piece.strip() for piece in GAP.split(pattern) if piece.strip()]


def main() -> int:
    sources = {path.relative_to(ROOT).as_posix(): path.read_text(encoding="utf-8") for top in ("src", "tools/cli")
               for path in sorted((ROOT / top).rglob("*")) if path.suffix in (".h", ".cpp", ".def")}
    catalogue = {name: sources.pop(name) for name in list(sources) if name.startswith("src/messages/")}
    causes = [(name, json.loads(f"[{line}]")[0]) for name, text in catalogue.items() for line in re.findall(r"(?m)^CAUSE\((.*)\)$", text)]
    literals = "\n".join(text_of(token) for source in sources.values() for token in TOKEN.findall(source) if is_text(token))
    literals += os.strerror(errno.ENOENT)
    findings = [f"{name}: no message has {pattern!r}" for name, pattern in causes
                if not name.endswith("usage.def") and not all(piece in literals for piece in pieces_of(pattern))]
    patterns = [pieces_of(pattern) for name, pattern in causes if "/causes_" in name]
    makers = {name for source in sources.values() for name in re.findall(r"(?m)^\s*(?:inline |static )?Error (\w+)\(", source)}
    for name, source in sources.items():
        if name.startswith(tuple(sys.argv[1:]) or FOLDERS):
            findings += [f"{name}:{line}: no cause for {message!r}" for line, message in errors_in(source, makers)
                         if not any(all(piece in message for piece in pieces) for pieces in patterns)]
    print(*findings, f"messages: {len(causes)} causes, {len(findings)} findings", sep="\n")
    return 1 if findings else 0


if __name__ == "__main__":
    sys.exit(main())
