#!/usr/bin/env bash
# Plays a city's hour on N nodes of this machine: bench/city.sh 77. See --help.
exec python3 -B "$(dirname "${BASH_SOURCE[0]}")/city.py" "$@"
