#!/usr/bin/env bash
# On x86-64, builds the node and its tests for Arm64, and runs under emulation: the unit tests, the stored network of each
# release, and a network with nodes of both processors. Run it as root before each release. It needs micromamba.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
root=$PWD/build/arm64-root
native=$PWD/build/release/bin

fetch_libraries() {
  local debian=$root/debian packages link
  packages=$(grep -hE '^lib.*-dev$|^nlohmann|^catch2' tools/packages-{build,test}.txt | grep -vE 'ipsec|clang' | paste -sd,)
  rm -rf "$root"
  mkdir -p "$root"
  mmdebstrap --quiet --variant=extract --architectures=arm64 --include="libc6-dev,$packages" bookworm "$debian"
  # Links and CMake files name absolute paths, which would lead to this machine's own libraries.
  find "$debian" -lname '/*' | while read -r link; do ln -sfnr "$debian$(readlink "$link")" "$link"; done
  grep -rl '"/usr' "$debian/usr/lib/aarch64-linux-gnu/cmake" | xargs -d '\n' sed -i "s|\"/usr|\"$debian/usr|"
  micromamba create -q -y -p "$root/gcc" -c conda-forge --platform linux-aarch64 --no-deps \
    {libstdcxx,libgcc}{,-devel_linux-aarch64}=16
}

# on_nodes SCRIPT OPTION...
on_nodes() {
  echo "== $*"
  python3 -B "tests/e2e/$1" --cli "$native/baolian" --load "$native/baolian-load" "${@:2}"
}

tools/install-packages.sh --test
[[ -e $root/gcc/lib/libstdc++.so.6 ]] || fetch_libraries
cmake --preset arm64 >/dev/null
cmake --build --preset arm64
cmake --preset ci >/dev/null
cmake --build --preset ci --target baoliand baolian baolian-load
ctest --preset arm64

node=$PWD/build/arm64/baoliand
printf '#!/usr/bin/env bash\nexec %q %q "$@"\n' "$PWD/tools/run-arm64.sh" "$PWD/build/arm64/bin/baoliand" >"$node"
chmod +x "$node"
on_nodes runtime/two_processors.py --node "$native/baoliand" --other "$node"
for release in 90ad32a 91201db version3 version4; do
  on_nodes consortium/release.py --node "$node" --release "$release"
done
