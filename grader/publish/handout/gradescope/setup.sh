#!/usr/bin/env bash
# Gradescope runs this once, as root, when it builds the image: it installs Node.js and the grader.
set -euo pipefail
root="${AUTOGRADER_ROOT:-/autograder}"

# The checksums are from the announcement of this release. For another release, copy them from its SHASUMS256.txt.
version=24.19.0
sha256_x64=f625d97cd707df4ff96254916fbc5ff014f09c09effe5a1e0ca8f6d41a8789d4
sha256_arm64=d28c8a5bf0a808f0ed434a1dce8c54ae98f0371c0bd86ac58abc613f73e6643f

fail() {
  echo "installation error: $1" >&2
  exit 2
}
has() { command -v "$1" > /dev/null; }

case "$(uname -m)" in
  x86_64) processor=x64 sha256=$sha256_x64 ;;
  aarch64 | arm64) processor=arm64 sha256=$sha256_arm64 ;;
  *) fail "The autograder runs on x86_64 and aarch64, but this machine is $(uname -m)." ;;
esac

# Only missing tools are installed: on Rocky Linux, the package curl conflicts with the curl of the image.
missing=()
for tool in curl tar gzip; do has "$tool" || missing+=("$tool"); done
if [ ${#missing[@]} -gt 0 ]; then
  if has apt-get; then
    apt-get update
    DEBIAN_FRONTEND=noninteractive apt-get install -y ca-certificates "${missing[@]}"
  elif has dnf; then
    dnf install -y ca-certificates "${missing[@]}"
  else
    fail "This image lacks ${missing[*]}, and has neither apt-get nor dnf. Choose the base image Ubuntu 22.04."
  fi
fi

url="${NODEJS_ORG_MIRROR:-https://nodejs.org/dist}/v$version/node-v$version-linux-$processor.tar.gz"
archive="$(mktemp)"
trap 'rm -f "$archive"' EXIT
curl -fsSL --retry 3 -o "$archive" "$url" || fail "Cannot download $url. Build the autograder again."
read -r found _ < <(sha256sum < "$archive")
[ "$found" = "$sha256" ] || fail "$url has the SHA-256 checksum $found, but it must be $sha256. Nothing was unpacked."

# A folder of its own, so that a Node.js that comes with the image makes no difference.
mkdir -p "$root/node"
tar -xzf "$archive" -C "$root/node" --strip-components=1 --no-same-owner
export PATH="$root/node/bin:$PATH"
node --version || fail "Node.js $version does not run on this image. Choose the base image Ubuntu 22.04 or a later one."

cd "$root/source"
npm ci
# A grader that does not work fails the build, before any student submits.
node grader/engine/raft-lab.mjs doctor
