#!/usr/bin/env bash
# Installs what is missing, builds, and runs the tests.
#
#   tools/test.sh          consensus, contracts and claims, seeds of the simulator, lint, and the main stories on real nodes.
#                          It reuses the build of tools/demo.sh; BAOLIAN_PRESET=ci takes the release build
#   tools/test.sh --rest   the other unit tests, clang-tidy, and some end-to-end tests of each subject, on the release build
#   tools/test.sh --full   all tests on the release build, with console, package and benchmarks; then the sanitizers
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

case $#:${1-} in
  0: | 1:--quick) part=main ;;
  1:--rest) part=rest ;;
  1:--full) part=full ;;
  1:-h | 1:--help)
    sed -n '2,7s/^# \{0,1\}//p' tools/test.sh
    exit 0
    ;;
  *)
    echo "test.sh: unknown arguments '$*'; try --help" >&2
    exit 2
    ;;
esac

unit_tests=(baolian_{consensus,raft,contracts,adjudication,claims,duplicates}_test baolian_consensus_scenarios)
lint=(lint_{tidy,format,citations,manual,messages,python} console_{types,lint,test})
stories=(e2e_{demo,counter,claims_desk,evidence,kill_one,signatures})
main_tests="^($(IFS='|' && echo "${unit_tests[*]}|sim_seeds_.*|${lint[*]}|${stories[*]}"))\$"
log=build/tests.log
summary=()

# step TITLE COMMAND...
step() {
  local begin=$SECONDS
  printf '\n== %s (%s)\n' "$1" "$(date -u +%H:%M:%S)"
  "${@:2}"
  summary+=("$(printf '%5d s  %s' $((SECONDS - begin)) "$1")")
}

# build PRESET OPTION...
build() {
  # CMake refuses its cache after the clone was moved; --fresh starts without it.
  cmake --preset "$1" >/dev/null || cmake --preset "$1" --fresh >/dev/null
  cmake --build --preset "$@"
}

# run_tests PRESET OPTION...
run_tests() {
  local failed
  # Tests with nodes wait for them half of the time.
  ctest --preset "$@" --parallel 4 --no-tests=error | tee "$log.last" | tee -a "$log" && return
  failed=$(sed -nE '/^The following tests FAILED/,$s/^\s+[0-9]+ - (\S+) .*/\1/p' "$log.last")
  # On a busy machine a step may take longer than its test allows.
  printf '\n== the failed tests once more, one after the other\n'
  ctest --preset "$1" --tests-regex "^(${failed//$'\n'/|})\$" --no-tests=error --parallel 1
  summary+=("passed only at the second attempt: ${failed//$'\n'/ }")
}

sanitizers() {
  # The preset has line tables for the reports of AddressSanitizer. The build is faster without them.
  cmake --preset asan --fresh -DCMAKE_CXX_FLAGS_RELWITHDEBINFO=-O0 >/dev/null
  cmake --build --preset asan
  ctest --preset asan --exclude-regex '^sim_seeds_' --no-tests=error | tee -a "$log"
}

main() {
  local preset=${BAOLIAN_PRESET:-demo-tests}
  step "build ($preset)" build "$preset" --target baoliand baolian console baolian-load baolian-sim "${unit_tests[@]}"
  step "unit tests, simulator, lint and main stories" run_tests "$preset" --tests-regex "$main_tests"
}

rest() {
  step "build (ci)" build ci
  step "the other tests, and clang-tidy" run_tests ci --exclude-regex "$main_tests" --label-exclude '^full$'
}

full() {
  step "build (ci)" build ci
  step "all tests of the release build" run_tests ci
  step "AddressSanitizer and UndefinedBehaviorSanitizer" sanitizers
}

step "packages" tools/install-packages.sh --test
mkdir -p build
: >"$log"
export PATH=$PWD/build/promtool/usr/bin:$PATH
"$part"

printf '\n== the ten slowest tests\n'
sed -nE 's/.*Test +#[0-9]+: (\S+) .* ([0-9]+)\.[0-9]+ sec$/\2 \1/p' "$log" | sort -rn | awk 'NR <= 10 { printf "%5d s  %s\n", $1, $2 }'
printf '\n== passed\n'
printf '%s\n' "${summary[@]}"
