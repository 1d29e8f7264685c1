#!/usr/bin/env bash
# Shows the whole product on this machine: installs missing libraries, builds the programs, starts two hospitals, two insurers, the
# medical-insurance bureau and a clearing centre on loopback, discharges patients, reads records, proves and verifies.
#
#   tools/demo.sh                   prints the consoles' addresses and leaves the network running, with a discharge every few seconds
#   tools/demo.sh --once            stops it at the end; exit code 0 only if everything held
#   tools/demo.sh --verbose         prints every step
#   tools/demo.sh --console-port N  the six consoles get the ports from N on; default: 7176 to 7181 if they are free
#   tools/demo.sh --base-port N     the nodes get the twelve ports from N on; default: free ones
#   tools/demo.sh --consensus raft  the same under Raft instead of PBFT: it tolerates crashes, not dishonest nodes
#   tools/demo.sh --suite sm        the same with the national algorithms SM2, SM3 and SM4
#   tools/demo.sh --summary FILE    writes what happened as JSON
#   tools/demo.sh --regions         another story on two networks: insured in Ningbo, treated in Chengdu (7 consoles, 14 ports of nodes)
#   tools/demo.sh --stop            stops a network that was left running; a new run also stops it, and replaces its data
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

network=demo-network
story=scenario
arguments=()
while (($# > 0)); do
  case $1 in
    --once | --verbose) arguments+=("$1") ;;
    --regions) story=two_regions ;;
    --console-port | --base-port)
      [[ ${2-} =~ ^[1-9][0-9]{3,4}$ && $2 -ge 1024 && $2 -le 65000 ]] || { echo "demo.sh: $1 needs a port from 1024 to 65000" >&2; exit 2; }
      arguments+=("$1" "$2")
      shift
      ;;
    --summary)
      [[ $# -ge 2 ]] || { echo "demo.sh: --summary needs a file" >&2; exit 2; }
      arguments+=(--summary "$2")
      shift
      ;;
    --consensus)
      [[ ${2-} == pbft || ${2-} == raft ]] || { echo "demo.sh: --consensus is pbft or raft" >&2; exit 2; }
      arguments+=(--consensus "$2")
      shift
      ;;
    --suite)
      [[ ${2-} == default || ${2-} == sm ]] || { echo "demo.sh: --suite is default or sm" >&2; exit 2; }
      arguments+=(--suite "$2")
      shift
      ;;
    --stop)
      exec python3 tools/demo/scenario.py --network "$network" --stop
      ;;
    -h | --help)
      sed -n '2,14s/^# \{0,1\}//p' tools/demo.sh
      exit 0
      ;;
    *)
      echo "demo.sh: unknown argument '$1'; try --help" >&2
      exit 2
      ;;
  esac
  shift
done

if [[ $story == two_regions && " ${arguments[*]} " =~ \ --(consensus|summary)\  ]]; then
  echo "demo.sh: --regions always uses PBFT and writes no summary; leave out --${BASH_REMATCH[1]}" >&2
  exit 2
fi

tools/install-packages.sh
mkdir -p build
# Without optimization: the build takes a quarter of the time, and the programs are fast enough to watch.
# CMake refuses its cache after the clone was moved; --fresh starts without it.
{ cmake --preset demo || cmake --preset demo --fresh; } >build/demo-configure.log 2>&1 || { cat build/demo-configure.log >&2; exit 1; }

# On a terminal ninja renews one line; elsewhere each fifth of the work gets one.
build() { cmake --build --preset demo; }
if [[ -t 1 ]]; then
  echo "Building the programs; the first time takes some minutes."
  export NINJA_STATUS="%p "
  build
else
  log=build/demo-build.log
  : >"$log"
  fifth=0
  while read -r percent rest; do
    echo "$percent $rest" >>"$log"
    if [[ $percent =~ ^([0-9]+)%$ ]] && ((BASH_REMATCH[1] / 20 > fifth)); then
      fifth=$((BASH_REMATCH[1] / 20))
      echo "building: $((fifth * 20))%"
    fi
  done < <(NINJA_STATUS="%p " build 2>&1 || echo "the build failed")
  if [[ $(tail -n 1 "$log") == "the build failed" ]]; then
    cat "$log" >&2
    exit 1
  fi
fi
exec python3 "tools/demo/$story.py" --network "$network" --bin build/demo/bin "${arguments[@]}"
