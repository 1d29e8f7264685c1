#!/usr/bin/env bash
# Compares with etcd in one run on this machine: three etcd nodes (Debian's etcd-server, durable, values of 256
# bytes, gRPC, 100 and 400 putters), then four PBFT validators of ours with accesses in batches (48 and 192 clients)
# and with one access a request (128 and 256 clients). Prints the figures and the ratios of the best ones. Not equal
# work: an etcd put is ordered by Raft and kept by three nodes; an access is signed, ordered by PBFT, executed by four
# nodes, certified, and provable offline.
set -euo pipefail

usage() {
  cat << 'TEXT'
Usage: bench/compare.sh [SECONDS] [OPTIONS]
  SECONDS               of each of the six loads (default: 60)
  --programs DIR        folder of baoliand and baolian-bench (default: builds them in build/release)
  --putter FILE         baolian_etcd_put (default: builds it there)
TEXT
  exit "$1"
}
need() {
  command -v "$1" > /dev/null || {
    echo "compare.sh: $1 is missing: $2" >&2
    exit 1
  }
}

seconds=60 programs='' putter=''
while [ $# -gt 0 ]; do
  case $1 in
    -h | --help) usage 0 ;;
    --programs) programs=$(realpath -m "${2:?--programs needs a folder}"); shift ;;
    --putter) putter=$(realpath -m "${2:?--putter needs a file}"); shift ;;
    *) seconds=$1 ;;
  esac
  [[ $seconds =~ ^[1-9][0-9]*$ ]] || usage 2 >&2
  shift
done

cd "$(dirname "${BASH_SOURCE[0]}")/.."
build=build/release
targets=()
need etcd "apt install etcd-server"
if [ -z "$putter" ]; then
  for program in protoc grpc_cpp_plugin; do need "$program" "apt install libgrpc++-dev libprotobuf-dev protobuf-compiler-grpc"; done
  putter=$build/bin/baolian_etcd_put
  targets+=(baolian_etcd_put)
fi
if [ -z "$programs" ]; then
  programs=$build/bin
  targets+=(baolian-bench baoliand)
fi
if [ ${#targets[@]} -gt 0 ]; then
  [ -f "$build/build.ninja" ] || cmake --preset release > /dev/null
  cmake -S . -B "$build" -DBAOLIAN_BUILD_BENCH=ON > /dev/null
  cmake --build "$build" --target "${targets[@]}" > /dev/null
fi
need "$putter" "check --putter"
for program in baoliand baolian-bench; do need "$programs/$program" "check --programs"; done

work=$(mktemp -d)
pids=()
cleanup() {
  [ ${#pids[@]} -eq 0 ] || kill "${pids[@]}" 2> /dev/null || true
  wait 2> /dev/null || true
  rm -rf "$work"
}
trap cleanup EXIT

# Free ports, all bound at once so that none is given twice.
read -r -a ports <<< "$(python3 -c '
import socket
held = [socket.socket() for _ in range(6)]
for one in held: one.bind(("127.0.0.1", 0))
print(*[one.getsockname()[1] for one in held])')"
cluster="n0=http://127.0.0.1:${ports[3]},n1=http://127.0.0.1:${ports[4]},n2=http://127.0.0.1:${ports[5]}"
endpoints=()
for i in 0 1 2; do
  client="http://127.0.0.1:${ports[$i]}"
  peer="http://127.0.0.1:${ports[$((i + 3))]}"
  etcd --name "n$i" --data-dir "$work/n$i" --listen-client-urls "$client" --advertise-client-urls "$client" \
    --listen-peer-urls "$peer" --initial-advertise-peer-urls "$peer" --initial-cluster "$cluster" \
    --initial-cluster-state new --quota-backend-bytes 8589934592 --log-level error > "$work/n$i.log" 2>&1 &
  pids+=($!)
  endpoints+=("127.0.0.1:${ports[$i]}")
done
sleep 3

best=0
for putters in 100 400; do
  line=$("$putter" "$putters" "$seconds" "${endpoints[@]}")
  echo "etcd     $line"
  best=$(python3 -c "import json,sys; print(max(float(sys.argv[1]), json.loads(sys.argv[2])['puts_per_s']))" "$best" "$line")
done
kill "${pids[@]}"
wait "${pids[@]}" 2> /dev/null || true
pids=()
rm -rf "$work"/n?

measure() {
  echo "measuring $1 with $2 clients" >&2
  "$programs/baolian-bench" --validators 4 --consensus pbft --duration "$seconds" --json \
    --workload "$1" --clients "$2" "${@:3}" > "$work/$1-$2.json"
}
for clients in 48 192; do measure readings "$clients" --ops-per-tx 100; done
for clients in 128 256; do measure gateway "$clients"; done
python3 - "$best" "$work" << 'PY'
import json, pathlib, sys
best, work = float(sys.argv[1]), pathlib.Path(sys.argv[2])
for workload, how in (("readings", "100 a signature"), ("gateway", "one a request")):
    ours = [json.loads(path.read_text()) for path in work.glob(f"{workload}-*.json")]
    for load in sorted(ours, key=lambda load: load["settings"]["clients"]):
        shown = {"workload": workload, "clients": load["settings"]["clients"]}
        shown |= {key: load[key] for key in ("ops_per_s", "p50_ms", "p99_ms", "cpu_us_per_op_all_nodes")}
        print("baolian ", json.dumps(shown))
    ratio = max(load["ops_per_s"] for load in ours) / best
    print(f"ratio: {ratio:.2f} certified accesses ({how}) to one durable put of etcd, each at its best")
PY
