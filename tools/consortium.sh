#!/usr/bin/env bash
# Plays a consortium on one machine: hosts with addresses and installations of their own pay claims while institutions
# join and leave, keys are renewed and disks are lost. Needs root; leaves nothing behind.
#
#   tools/consortium.sh                  builds the package first
#   tools/consortium.sh --package FILE   takes this package
#   tools/consortium.sh --keep           keeps the folder with the hosts' files, and says where it is
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

package=
arguments=()
while (($# > 0)); do
  case $1 in
    --package)
      [[ $# -ge 2 ]] || { echo "consortium.sh: --package needs a file" >&2; exit 2; }
      package=$2
      shift
      ;;
    --keep) arguments+=(--keep) ;;
    -h | --help)
      sed -n '2,7s/^# \{0,1\}//p' "$0"
      exit 0
      ;;
    *)
      echo "consortium.sh: unknown argument '$1'; try --help" >&2
      exit 2
      ;;
  esac
  shift
done

if [[ $(id -u) != 0 ]]; then
  echo "consortium.sh: skipped: only root can make network addresses" >&2
  exit 77
fi
if [[ -z $package ]]; then
  tools/install-packages.sh --test
  cmake --preset release >/dev/null
  cmake --build --preset release --target baoliand baolian console
  package=build/release/package
  rm -f "$package"/*.deb
  cpack -G DEB --config build/release/CPackConfig.cmake
fi
# Namespaces end with their last process, however it ends. So nothing has to be cleaned up by hand.
exec unshare --mount --pid --fork --kill-child --mount-proc \
  python3 -B tools/consortium/main.py --package "$package" "${arguments[@]}"
