#!/usr/bin/env python3
"""Lint of the whole tree: layers, banned tokens, sizes, links. Prints every finding, exits 1 if there is one.

The layering table below is docs/dev/architecture.md's; the test compares the two.
"""
import pathlib
import re
import sys

ROOT = pathlib.Path(__file__).resolve().parents[2]

# Folder -> folders whose headers it may include, besides its own.
LAYERS = {
    "core": [],
    "messages": ["core"],
    "crypto": ["core"],
    "consensus": ["core", "crypto"],
    "ledger": ["core", "crypto"],
    "contracts": ["core", "crypto", "ledger"],
    "net": ["core", "crypto"],
    "vault": ["core", "crypto", "ledger", "contracts"],
    "replica": ["core", "crypto", "consensus", "ledger", "contracts"],
    "fhir": ["core", "crypto", "ledger", "contracts", "vault"],
    "attestation": ["core", "ledger", "contracts", "vault", "fhir"],
    "claims": ["core", "crypto", "ledger", "contracts"],
    "risk": ["core", "contracts"],
    "input": ["core", "ledger", "contracts", "vault", "fhir", "risk"],
    "access_log": ["core", "crypto", "contracts", "fhir", "input"],
    "node": ["core", "crypto", "consensus", "ledger", "contracts", "net", "vault", "replica", "fhir", "attestation", "claims", "risk", "input",
             "access_log", "messages"],
    "sim": ["core", "crypto", "consensus", "ledger", "contracts", "vault", "replica", "attestation", "claims"],
}

# Subfolders in the order of their layers: each may include those before it. "" is the folder itself.
SUBFOLDERS = {
    "ledger": ["", "storage", "files", "chain", "evidence", "audit"],
    "node": ["runtime", "persons", "records", "risk", "claims", "insurance", "lab", "audit", "erasure", "regions", "interfaces", "consortium", ""],
}

# Folders of src/node/claims -> those that it may include, besides itself. Hospital and insurer share only messages.
CLAIMS_LAYERS = {
    "common": [],
    "years": ["common"],
    "hospital": ["common", "years"],
    "insurer": ["common", "years"],
    "accounts": ["common", "years", "hospital", "insurer"],
    "access": ["common", "years", "hospital", "insurer"],
}

# In every suite, these use the default's algorithms: TLS, and checksums that standard tools compare.
FIXED_ALGORITHMS = ("src/net/tls_identity.cpp", "src/node/consortium/maintenance/backup.cpp",
                    "src/node/insurance/products/code_map_routes.cpp", "tools/cli/audit/verify_evidence.cpp")
ALGORITHM = re.compile(r"\b([sS]ha256|Suite::sm|Algorithm::(ed25519|x25519|sm2_\w+)|Sm2Key)\b|crypto/(sm2|sm4_stream|openssl)\.h")

# The node does business only on the newest protocol version, so its functions never ask which one the chain has now.
# They may ask for the version at a past height: epoch_at(height).
PRESENT_VERSION = re.compile(
    r"(\.|->)rules\(\)|\b(is_upgrade_mode|check_business_allowed)\("
    r"|(?<!genesis\)\.)\b(epoch\(\)|epoch|members|facts(\(\))?)\s*\.protocol_version\b"
    r"|\bheight\(\)(\s*\.next\(\))?\)\s*\.protocol_version\b")
# What must work on every version: votes, the checks of upgrade mode, connections, founding, and recorded accesses.
VERSION_READERS = tuple("src/node/" + name for name in (
    "consortium/", "runtime/base/upgrade_mode.", "runtime/api/api.cpp", "runtime/scheduling/", "runtime/monitoring/", "runtime/mesh/",
    "runtime/founding/", "records/access/record_access.", "audit/ask.cpp", "interfaces/console/site.cpp"))

# Outside library -> folders that may include it.
LIBRARIES = {
    "sodium": ["crypto"],
    "intel-ipsec-mb": ["crypto"],
    "openssl/": ["crypto", "net"],
    "rocksdb/": ["ledger"],
    "boost/preprocessor/": ["node"],
    "boost/beast": ["net"],
    "boost/asio": ["net", "tools"],  # tools: the bench makes connections slow
    "nlohmann/": ["messages", "ledger", "replica", "fhir", "input", "node", "tools"],
    "CLI/": ["tools"],
    "toml++/": ["node"],
    "spdlog/": ["replica", "node"],
    "pugixml": ["fhir", "access_log"],
    "zip.h": ["input"],
    "expat.h": ["input"],
    "uchardet/": ["input"],
    "xlsxwriter.h": ["input"],
    "fmt/": ["ledger", "net", "vault", "fhir", "input", "node", "sim", "tools"],
}

# The pure core knows no clock, thread, socket, file, randomness, float or unordered iteration.
PURE = ["consensus", "contracts", "claims", "risk"]
PURE_BANNED = [
    "<chrono>", "<thread>", "<mutex>", "<atomic>", "<random>", "<fstream>", "<iostream>", "<filesystem>",
    "<unordered_map>", "<unordered_set>", "<ctime>", "<cstdlib>", "crypto/random.h", "core/file.h", "core/staged_files.h",
    "core/clock.h", "core/mutex.h", "float ", "double ", "rand(",
    "time(nullptr", "getenv",
]

# Members, nodes, validators and parameters have one source, src/ledger/members.h. These make a genesis or read it whole.
GENESIS_MEMBERS = re.compile(r"genesis(_|\(\))?\.(institutions|epoch)\b")
GENESIS_READERS = ["src/ledger/genesis.cpp", "src/ledger/genesis_json.cpp", "src/ledger/members.h", "src/ledger/members.cpp",
                   "src/node/runtime/founding/first_genesis.cpp"]

# Background work of the node is a controller, so that it is retried, shown and stopped like all other work.
RUNTIME_ONLY = re.compile(
    r"\bstd::(j?thread|async|(shared_)?future|promise|packaged_task)\b(?!::)"
    r"|\b(pthread_create|WorkQueue|ThreadPool|ConditionVariable|condition_variable(_any)?)\b"
    r"|\b(u|nano)?sleep(_\w+)?(?=\()|\breconciler_?(\(\))?(\.|->)post\b")
# At most three files, each with its reason. Nothing but their sleeps is excepted.
MAY_SLEEP = {
    "src/node/consortium/maintenance/stopped_node.cpp": "a command without a reconciler waits until the replica has executed its log",
    "src/node/consortium/maintenance/verify_node.cpp": "a command waits until the node, another process, has stored its newest blocks",
}
assert len(MAY_SLEEP) <= 3

findings = []


def finding(path, line, text):
    findings.append(f"{path.relative_to(ROOT)}:{line}: {text}")


def strip_comment(line):
    return re.sub(r'"(\\.|[^"\\])*"', '""', re.sub(r"//.*$", "", line)) if "#include" not in line else line


def sources():
    for base in ("src", "tools", "tests", "bench"):
        for path in sorted((ROOT / base).rglob("*")):
            if path.suffix in (".h", ".cpp"):
                yield path


def subfolder(path):
    return path.parts[1] if len(path.parts) > 2 else ""


def check_includes(path, folder, number, line):
    match = re.match(r'\s*#include\s+([<"])([^>"]+)[>"]', line)
    if not match:
        return
    name = match.group(2)
    if match.group(1) == '"':
        target = name.removeprefix("formats/").split("/")[0]
        if folder in LAYERS and target in LAYERS and target != folder and target not in LAYERS[folder]:
            finding(path, number, f"layer: {folder} may not include {name}")
        order = SUBFOLDERS.get(target) if path.relative_to(ROOT).parts[:2] == ("src", target) else None
        if order:
            own, other = subfolder(path.relative_to(ROOT / "src")), subfolder(pathlib.PurePath(name))
            if own not in order or other not in order or order.index(other) > order.index(own):
                finding(path, number, f"layer: {target}/{own} may not include {name}")
        if name.startswith("node/claims/") and path.is_relative_to(ROOT / "src/node/claims"):
            own, other = path.relative_to(ROOT / "src/node/claims").parts[0], name.split("/")[2]
            if own not in CLAIMS_LAYERS or other not in (own, *CLAIMS_LAYERS[own]):
                finding(path, number, f"layer: node/claims/{own} may not include {name}")
        return
    for library, allowed in LIBRARIES.items():
        if name.startswith(library) and folder not in allowed and path.parts[len(ROOT.parts)] != "tests":
            finding(path, number, f"library: <{name}> belongs in {', '.join(allowed)} only")


def check_threads(path, number, code):
    for match in RUNTIME_ONLY.finditer(code):
        if "sleep" not in match[0] or path.relative_to(ROOT).as_posix() not in MAY_SLEEP:
            finding(path, number, f"threads: {match[0]} belongs in src/node/runtime; use a Controller, a Call or Progress")


def check_present_version(path, lines):
    code = "\n".join(map(strip_comment, lines))
    for match in PRESENT_VERSION.finditer(code):
        finding(path, code.count("\n", 0, match.start()) + 1, "version: only stored data may choose a rule, not the chain's present version")


def check_file(path):
    relative = path.relative_to(ROOT)
    top = relative.parts[0]
    folder = relative.parts[2 if relative.parts[1] == "formats" else 1] if top == "src" else top
    lines = path.read_text(encoding="utf-8").splitlines()
    limit = 1200 if top == "tests" else 800
    if len(lines) > limit:
        finding(path, len(lines), f"size: {len(lines)} lines, at most {limit}")
    if path.suffix == ".h" and "#pragma once" not in lines:
        finding(path, 1, "header without #pragma once")
    if path.suffix == ".cpp" and top == "src":
        own = f'#include "{relative.relative_to("src").with_suffix(".h").as_posix()}"'
        first = next((l for l in lines if l.startswith("#include")), None)
        if (path.with_suffix(".h")).exists() and first != own:
            finding(path, 1, f"the first include must be {own}")
    for number, line in enumerate(lines, 1):
        if len(line) > 100:
            finding(path, number, f"line of {len(line)} characters, at most 100")
        check_includes(path, folder, number, line)
        code = strip_comment(line)
        if folder == "node" and relative.parts[2] != "runtime":
            check_threads(path, number, code)
        if top == "src" and folder in PURE:
            for token in PURE_BANNED:
                if token in code:
                    finding(path, number, f"purity: {token.strip()} in {folder}")
        if path.suffix == ".h" and re.match(r"\s*using namespace", code):
            finding(path, number, "using namespace in a header")
        if re.search(r"\b(TODO|FIXME|XXX)\b(?!\(#\d+\))", line):
            finding(path, number, "TODO without an issue number")
        if top == "tests" and "e2e" not in relative.parts and re.search(r"sleep_for|usleep\(|\bsleep\(", code):
            finding(path, number, "a test below e2e sleeps")
        if folder == "contracts" and "digest(" in code and "hash_in_domain" not in code:
            finding(path, number, "a bare hash in a contract: use commit() or hash_in_domain()")
        if top != "tests" and folder not in ("crypto", "sim", "bench") and relative.as_posix() not in FIXED_ALGORITHMS and ALGORITHM.search(code):
            finding(path, number, "only src/crypto knows algorithms: use digest(), make_signer() or is_signing_key()")
        if top == "src" and folder != "sim" and relative.as_posix() not in GENESIS_READERS and GENESIS_MEMBERS.search(code):
            finding(path, number, "members of the network come from ledger/members.h")
        if re.search(r"/(work|root|home)/\w", line):
            finding(path, number, "a path of some machine")
    if folder == "node" and not relative.as_posix().startswith(VERSION_READERS):
        check_present_version(path, lines)
    if path.suffix == ".cpp" and top in ("src", "tools"):
        check_function_lengths(path, lines)


def check_function_lengths(path, lines):
    """A function body: from a line that ends in '{' at column 0 level to the '}' in column 0."""
    start = None
    for number, line in enumerate(lines, 1):
        if start is None and re.match(r"^[A-Za-z].*[)\w] ?(const|noexcept|override|\s)*\{$", line) and not re.match(
            r"^(namespace|struct|class|enum|union|extern)", line
        ):
            start = number
        elif line.startswith("}") and start is not None:
            if number - start + 1 > 72:
                finding(path, start, f"function of {number - start + 1} lines, at most 70")
            start = None


def check_beast():
    users = [p for p in sources() if "boost/beast" in p.read_text(encoding="utf-8")]
    if len(users) > 4:
        for path in users:
            finding(path, 1, "more than four files include Beast")


def check_layer_table():
    text = (ROOT / "docs/dev/architecture.md").read_text(encoding="utf-8")
    table = dict(re.findall(r"^\| `src/(?:formats/)?(\w+)` \| ([^|]*) \|", text, re.M))
    for folder, allowed in LAYERS.items():
        stated = re.findall(r"\w+", table.get(folder, "missing"))
        if sorted(stated) != sorted(allowed) and not (allowed == [] and stated == ["nothing"]):
            findings.append(f"docs/dev/architecture.md: layers of {folder}: table says {stated}, lint says {allowed}")


def check_web_sizes():
    """Biome checks the rest of web/."""
    for path in sorted([*(ROOT / "web/src").rglob("*.*"), *(ROOT / "web/tests").rglob("*.*")]):
        if path.read_bytes().count(b"\n") > 800:
            finding(path, 801, "more than 800 lines")


def main():
    for path in sources():
        check_file(path)
    check_web_sizes()
    check_beast()
    check_layer_table()
    for text in findings:
        print(text)
    print(f"lint: {len(findings)} findings")
    return 1 if findings else 0


if __name__ == "__main__":
    sys.exit(main())
