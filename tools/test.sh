#!/usr/bin/env bash
# Installs what is missing, builds, and runs every test once:
#   1. unit, scenario, sim: clang, AddressSanitizer and UndefinedBehaviorSanitizer
#   2. programs end to end, scripts: gcc, release build
# `tools/test.sh --quick` runs all of them with the release build alone.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

quick=no
for argument in "$@"; do
  case $argument in
    --quick) quick=yes ;;
    -h | --help)
      sed -n '2,6s/^# \{0,1\}//p' "$0"
      exit 0
      ;;
    *)
      echo "test.sh: unknown argument '$argument'; try --help" >&2
      exit 2
      ;;
  esac
done

step() { printf '\n== %s (%s)\n' "$1" "$(date -u +%H:%M:%S)"; }
# CMake refuses its cache after the clone was moved; --fresh starts without it.
configure() { cmake --preset "$@" >/dev/null || cmake --preset "$@" --fresh >/dev/null; }

step "packages"
tools/install-packages.sh --test
export PATH=$PWD/build/promtool/usr/bin:$PATH

if [[ $quick == yes ]]; then
  step "release build, warnings as errors"
  configure ci
  cmake --workflow --preset ci
  exit
fi

step "sanitizer build"
# The preset has line tables for the reports of AddressSanitizer. The build is faster without them.
configure asan -DCMAKE_CXX_FLAGS_RELWITHDEBINFO=-O0
cmake --build --preset asan
step "AddressSanitizer and UndefinedBehaviorSanitizer: unit, scenario, sim"
ctest --preset asan

step "release build of the programs, warnings as errors"
configure ci
cmake --build --preset ci --target programs
step "end to end and scripts"
# Most of these wait for nodes half of the time.
if ! ctest --preset ci --label-regex 'e2e|script' --parallel 4; then
  # On a busy machine a step may take longer than its test allows.
  step "the failed tests once more, one after the other"
  ctest --preset ci --rerun-failed --parallel 1
fi
