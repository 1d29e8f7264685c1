#!/usr/bin/env bash
# pyflakes reads all Python files. mypy requires type annotations in all but the files listed here, and of the tests only in
# those of settlements.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
if ! command -v pyflakes3 >/dev/null || ! command -v mypy >/dev/null; then
  echo "python: pyflakes3 or mypy is not installed; skipped"
  exit 77
fi
untyped='^(bench/(flame_graph|large_files)|tools/(coverage_table|pick_corpus|demo/.*))\.py$'
mapfile -t all < <(find bench examples tests tools -name '*.py' | sort)
pyflakes3 "${all[@]}"
mapfile -t typed < <(find bench examples tools tests/settlement tests/lint/{clang_tidy,messages}.py tests/e2e/{,*/}settlement_*.py -name '*.py' | grep -v -E "$untyped" | sort)
mypy --disallow-untyped-defs --follow-imports=silent --ignore-missing-imports --cache-dir=/dev/null "${typed[@]}"
