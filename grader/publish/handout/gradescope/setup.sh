#!/usr/bin/env bash
# Gradescope runs this once, as root, when it builds the image: it installs Node.js, the grader, and Go
# if settings.sh asks for it.
set -euo pipefail
root="${AUTOGRADER_ROOT:-/autograder}"

# The checksums are from the announcement of this release. For another release, copy them from its SHASUMS256.txt.
version=24.19.0
sha256_x64=f625d97cd707df4ff96254916fbc5ff014f09c09effe5a1e0ca8f6d41a8789d4
sha256_arm64=d28c8a5bf0a808f0ed434a1dce8c54ae98f0371c0bd86ac58abc613f73e6643f

# For another release, copy the checksums from https://go.dev/dl.
go_version=1.26.8
go_sha256_amd64=d0f743b33e8d8945e6b1f432edd15785c70507121d6e2a723b21285eddf8b57b
go_sha256_arm64=211ffced9dcb9633a55eac6364816ec0ddd951389a740e88fa8b3337971bdda0

NEEDS_GO=0
# The GitHub action has no settings.
# shellcheck source=/dev/null
[ ! -f "$root/source/settings.sh" ] || . "$root/source/settings.sh"

fail() {
  echo "installation error: $1" >&2
  exit 2
}
has() { command -v "$1" > /dev/null; }

case "$(uname -m)" in
  x86_64) processor=x64 sha256=$sha256_x64 go_processor=amd64 go_sha256=$go_sha256_amd64 ;;
  aarch64 | arm64) processor=arm64 sha256=$sha256_arm64 go_processor=arm64 go_sha256=$go_sha256_arm64 ;;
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

archive="$(mktemp)"
trap 'rm -f "$archive"' EXIT

# Unpacks a release into a folder of its own, so that a release that comes with the image makes no difference.
install_release() {
  local folder="$root/$1" url=$2 expected=$3 found
  curl -fsSL --retry 3 -o "$archive" "$url" || fail "Cannot download $url. Build the autograder again."
  read -r found _ < <(sha256sum < "$archive")
  [ "$found" = "$expected" ] || fail "$url has the SHA-256 checksum $found, but it must be $expected. Nothing was unpacked."
  mkdir -p "$folder"
  tar -xzf "$archive" -C "$folder" --strip-components=1 --no-same-owner
}

install_release node "${NODEJS_ORG_MIRROR:-https://nodejs.org/dist}/v$version/node-v$version-linux-$processor.tar.gz" "$sha256"
export PATH="$root/node/bin:$PATH"
node --version || fail "Node.js $version does not run on this image. Choose the base image Ubuntu 22.04 or a later one."

doctor=(doctor)
if [ "$NEEDS_GO" = 1 ]; then
  install_release go "${GO_MIRROR:-https://dl.google.com/go}/go$go_version.linux-$go_processor.tar.gz" "$go_sha256"
  # The gradings must find the compiled standard library, whatever their home folder is.
  echo "GOCACHE=$root/go-cache" >> "$root/go/go.env"
  export PATH="$root/go/bin:$PATH"
  go version || fail "Go $go_version does not run on this image. Choose the base image Ubuntu 22.04 or a later one."
  # This also compiles the standard library.
  doctor+=(--language go)
fi

cd "$root/source"
npm ci
# A grader that does not work fails the build, before any student submits.
node grader/engine/raft-lab.mjs "${doctor[@]}"
