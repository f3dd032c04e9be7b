#!/usr/bin/env bash
# Builds the Faultline container image from this checkout. Run `npm ci` first.
#
#   docker/faultline-image.sh [TAG]          TAG defaults to faultline
#
# FAULTLINE_BASE_IMAGE: a Debian-like base image with a supported Node.js, for use when no registry is reachable.
set -euo pipefail

if [[ "${1:-}" == -* || $# -gt 1 ]]; then
  sed -n '2,/^set/{/^# \{0,1\}/s/^# \{0,1\}//p}' "$0"
  exit 0
fi
tag=${1:-faultline}
cd "$(dirname "$0")/.."
[ -e dist/harness/cli/main.js ] || {
  echo "faultline-image: Faultline is not built yet; run \`npm ci\` first" >&2
  exit 1
}

context=$(mktemp -d "${TMPDIR:-/tmp}/faultline-image.XXXXXX")
trap 'rm -rf "$context"' EXIT
trap 'exit 130' INT
trap 'exit 143' TERM
# Keeps the tar of macOS from adding ._NAME files, which would be compiled as sources.
export COPYFILE_DISABLE=1
package=$(npm pack --ignore-scripts --silent --pack-destination "$context")
# Install on the host, so that the base image needs neither npm nor a network.
npm install --prefix "$context" --ignore-scripts --no-save --no-audit --no-fund --silent "$context/$package"
rm "$context/$package"
# What the image needs to compile missing binaries. The compiler is downloaded through the network of the engine's machine.
mkdir "$context/checkout"
tar -cf - package.json dist docker/capture/native harness/core/clock-skew/native harness/simulator/native | tar -xf - -C "$context/checkout"
docker build --quiet --network host --tag "$tag" --file docker/faultline.Dockerfile \
  ${FAULTLINE_BASE_IMAGE:+--build-arg "BASE=$FAULTLINE_BASE_IMAGE"} "$context" >/dev/null
echo "built $tag; try it with: docker run --rm -v \"\$PWD:/work\" $tag test register --env sim"
