#!/usr/bin/env bash
# Runs a program of the preset arm64 under emulation: tools/run-arm64.sh build/arm64/bin/baoliand --version
build=$(cd "$(dirname "${BASH_SOURCE[0]}")/../build" && pwd)
# A test that moves the clock preloads a library of this machine.
exec qemu-aarch64-static -L "$build/arm64-root/debian" -E "LD_LIBRARY_PATH=$build/arm64-root/gcc/lib" -E BAOLIAN_EMULATED=1 \
  -E "LD_PRELOAD=${BAOLIAN_CLOCK_SHIFT:+$build/arm64/bin/libbaolian-shifted-clock.so}" "$@"
