#!/bin/sh
# Plays the stories that take the manual's pictures, and renews docs/pictures. It needs pngquant.
set -eu
build=${1:?usage: web/pictures.sh BUILD, the folder that contains bin/baoliand}
root=$(dirname "$0")/..
command -v pngquant >/dev/null || { echo "install pngquant first" >&2; exit 1; }

node "$root/web/build.mjs" "$build"
rm -rf "$build/console-pictures"
BAOLIAN_STORIES=audit,counter,desk,live,publishing,settlement \
  BAOLIAN_STORY='who accessed|registers a phone|with a doubt|a newcomer|two designs|imports an employer|with three insurers' \
  python3 "$root/tests/e2e/interfaces/console_stories.py" \
  --node "$build/bin/baoliand" --cli "$build/bin/baolian" --load "$build/bin/baolian-load"

for screen in settle-1440 claim-1440 audit-1440 design-1440 import-1440 live-1440 phone-390; do
  for language in en zh; do
    name=${screen%-*}-$language-${screen#*-}.png
    pngquant --force --strip --nofs --output "$root/docs/pictures/$name" 128 "$build/console-pictures/$name"
  done
done
