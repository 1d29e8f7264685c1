#!/usr/bin/env bash
# Installs the missing Debian packages of tools/packages-build.txt, with --test also those of packages-test.txt.
# Needs root or sudo; otherwise prints the command.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
build=$here/../build
lists=("$here/packages-build.txt")
[[ ${1-} == --test ]] && lists+=("$here/packages-test.txt")

# require NAME VERSION COMMAND...: Debian has no package of these versions.
require() {
  local found
  found=$("${@:3}" 2>/dev/null | grep -oE '[0-9]+(\.[0-9]+)+' | sed -n 1p) || true
  printf '%s\n' "$2" "${found:-0}" | sort --version-sort --check=quiet && return
  echo "baolian needs $1 $2 or newer; '$3' here is ${found:-missing}. See docs/operate/install.md, Build from source." >&2
  exit 1
}
require GCC 16 g++ -dumpfullversion
require CMake 4.4 cmake --version
require Node.js 26 node --version

missing=()
while read -r package; do
  [[ -z $package || $package == \#* ]] && continue
  # Debian has this optional library only for x86-64.
  if [[ $package == libipsec-mb-dev && $(uname -m) != x86_64 ]]; then continue; fi
  status=$(dpkg-query -W -f='${Status}' "$package" 2>/dev/null || true)
  [[ $status == "install ok installed" ]] || missing+=("$package")
done < <(cat "${lists[@]}")

needs_promtool=no
if [[ ${1-} == --test && ! -x $build/promtool/usr/bin/promtool ]] && ! command -v promtool >/dev/null; then
  needs_promtool=yes
fi
if ((${#missing[@]} == 0)) && [[ $needs_promtool == no ]]; then
  exit 0
fi

if [[ $(id -u) == 0 ]]; then
  as_root=()
elif command -v sudo >/dev/null && sudo -n true 2>/dev/null; then
  as_root=(sudo)
elif ((${#missing[@]} == 0)); then
  exit 0 # promtool alone: its tests say that they skip
else
  echo "These Debian packages are missing and need an administrator. Run as root:" >&2
  echo "  apt-get update && apt-get install -y --no-install-recommends ${missing[*]}" >&2
  exit 1
fi

mkdir -p "$build"
log=$build/packages.log
install() {
  "${as_root[@]}" apt-get update -q
  if ((${#missing[@]} > 0)); then
    "${as_root[@]}" env DEBIAN_FRONTEND=noninteractive apt-get install -y -q --no-install-recommends "${missing[@]}"
  fi
  if [[ $needs_promtool == yes ]]; then
    # Debian 13 has a package with this program alone. That of Debian 12 would also start a server.
    package=promtool
    apt-cache show "$package" >/dev/null 2>&1 || package=prometheus
    mkdir -p "$build/promtool"
    (cd "$build/promtool" && apt-get download -q "$package" && dpkg-deb -x "$package"_*.deb . && rm "$package"_*.deb)
  fi
}
if ((${#missing[@]} > 0)); then
  echo "Installing ${#missing[@]} Debian packages and what they need: ${missing[*]}"
  echo "This can take some minutes. The progress is in build/packages.log."
fi
if ! (set -e; install) >"$log" 2>&1; then
  cat "$log" >&2
  echo "The packages could not be installed; the lines above say why." >&2
  exit 1
fi
