#!/usr/bin/env python3
"""Checks what comments, test names and messages cite: pages (*.md), their headings, and the codes of consensus rules.

A page is cited by its name or path, a heading after a comma: (docs/spec/formats.md, Keystore), (docs/spec/bills.md, section 4). Rule codes are
those of src/consensus/RULES.md. Prints every citation that leads nowhere, exits 1 if there is one.
"""
import pathlib
import posixpath
import re
import sys
from collections.abc import Iterator

SOURCES = {".h", ".cpp", ".py", ".sh", ".mjs", ".js", ".txt", ".md"}
RULES = "src/consensus/RULES.md"
# Where a code like N1 always means a rule. Elsewhere it may be a diagnosis or a release of FHIR, and counts only behind "RULES.md".
RULE_FOLDERS = (
    "src/consensus", "src/replica", "src/sim", "src/core", "src/crypto", "src/net", "src/node",
    "tests/consensus", "tests/sim", "tests/fuzz", "tests/crypto", "tests/net", "tests/node", "tests/scenarios",
)

PAGE = re.compile(r"(?<![\w/.*-])((?:[\w.-]+/)*[\w-][\w.-]*\.md)\b(?:(?=,\s+(?P<rest>[^\n]*)))?")
LINE_BREAK = "\v"  # stands for a line break inside a comment or a string; counts as white space


def join_lines(text: str) -> str:
    """Comments and strings that go on in the next line become one line."""
    text = re.sub(r"(?m)(?<=\S)[ \t]*\n[ \t]*(?:///?<?|# )[ \t]*", LINE_BREAK, text)
    return re.sub(r'"[ \t]*\n[ \t]*"', LINE_BREAK, text)


def line_of(text: str, offset: int) -> int:
    return 1 + text.count("\n", 0, offset) + text.count(LINE_BREAK, 0, offset)


def headings_of(page: str) -> list[str]:
    """Headings outside of code blocks, in lower case and without marks."""
    text = re.sub(r"(?ms)^```.*?^```", "", page)
    return [re.sub(r"[`*]", "", found).strip().lower() for found in re.findall(r"(?m)^#+ (.+)$", text)]


def names_heading(page: str, rest: str) -> bool:
    """False if `rest`, the text after "PAGE, ", names a heading that the page lacks. Other text counts as true."""
    rest = " ".join(rest.split())
    headings = headings_of(page)
    if section := re.match(r"[Ss]ections? (\d+)", rest):
        return any(heading.startswith(section[1] + ".") for heading in headings)
    if operation := re.match(r"[a-z_]+\.[a-z_]+\b", rest):
        return f"| {operation[0]} |" in page or any(operation[0] in heading for heading in headings)
    quoted = re.match(r'\\?"([^"\\]+)', rest)
    if not quoted and not re.match(r"[A-Z]", rest):
        return True
    wanted = (quoted[1] if quoted else rest).lower()
    bare = [re.sub(r"^\d+\. ", "", heading) for heading in headings]
    return any(wanted.startswith(heading) for heading in headings + bare)


def find_page(pages: dict[str, pathlib.Path], source: pathlib.PurePath, name: str) -> pathlib.Path | None:
    """The page beside the source, at this path, or anywhere under this name."""
    for path in (posixpath.normpath(source.parent / name), name, f"docs/{name.removeprefix('../')}"):
        if path in pages:
            return pages[path]
    return next((page for path, page in pages.items() if path.endswith("/" + name)), None)


def check_pages(text: str, source: pathlib.PurePath, pages: dict[str, pathlib.Path]) -> Iterator[tuple[int, str]]:
    for cited in PAGE.finditer(text):
        name, line = cited[1], line_of(text, cited.start())
        page = find_page(pages, source, name)
        if page is None:
            yield line, f"{name} does not exist"
        elif cited["rest"] and not names_heading(page.read_text(encoding="utf-8"), cited["rest"]):
            heading = " ".join(re.split(r"[.;:)]", cited["rest"])[0].split())
            yield line, f"{name} has no heading {heading}"


def check_rules(text: str, source: pathlib.PurePath, rules: set[str]) -> Iterator[tuple[int, str]]:
    letters = "".join(sorted({code[0] for code in rules}))
    code = rf"[{letters}]\d{{1,2}}"
    if source.as_posix().startswith(RULE_FOLDERS):
        places = [r"(?://|(?<!\S)#)[^\n]*", rf'"(?:[a-z]+ )?{code}(?:, {code})*(?=[":])']
    else:
        places = [rf"RULES\.md,?\s+{code}(?:,?\s+(?:and\s+)?{code})*"]
    for place in places:
        for found in re.finditer(place, text):
            for cited in re.finditer(rf"\b{code}\b", found[0]):
                if cited[0] not in rules:
                    yield line_of(text, found.start() + cited.start()), f"{cited[0]} is no rule of {RULES}"


def check(root: pathlib.Path) -> list[str]:
    """Every citation in src, tools and tests that leads nowhere, as "file:line: what"."""
    folders = [root / name for name in ("docs", "src", "tools", "tests", "examples")]
    markdown = [*root.glob("*.md"), *root.glob("web/*.md"), *(path for folder in folders for path in sorted(folder.rglob("*.md")))]
    pages = {path.relative_to(root).as_posix(): path for path in markdown}
    rules = set(re.findall(r"(?m)^(?:\*\*|\| )([A-Z]\d{1,2})(?:\.| \|)", pages[RULES].read_text(encoding="utf-8"))) if RULES in pages else set()
    findings = [] if rules else [f"{RULES}: defines no rules"]
    for folder in ("src", "tools", "tests"):
        for path in sorted((root / folder).rglob("*")):
            if path.suffix not in SOURCES or {"corpus", "golden"} & set(path.parts) or not path.is_file():
                continue
            source = path.relative_to(root)
            text = join_lines(path.read_text(encoding="utf-8", errors="replace"))
            found = [*check_pages(text, source, pages), *(check_rules(text, source, rules) if rules else [])]
            findings += [f"{source}:{line}: {what}" for line, what in sorted(found)]
    return findings


def main() -> int:
    findings = check(pathlib.Path(__file__).resolve().parents[2])
    for finding in findings:
        print(finding)
    print(f"citations: {len(findings)} findings")
    return 1 if findings else 0


if __name__ == "__main__":
    sys.exit(main())
