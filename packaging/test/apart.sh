#!/usr/bin/env bash
# Sourced first by the package tests. They need root, and continue in their own namespaces: the only network is
# loopback, and nothing stays running or mounted afterwards. $debian is a Debian root file system without Java.
set -euo pipefail
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
# The directory with the packages under test.
packages=${OUT:-$here/../target}
debian=${CHRONIK_CACHE:-$HOME/.cache/chronik}/debian-root

apart() {
  if [ -z "${work:-}" ] || [ $$ -ne 1 ]; then
    work=$(mktemp -d)
    trap 'rm -rf "$work"' EXIT
    work=$work unshare --net --mount --pid --uts --fork --kill-child --mount-proc "$0" "$@"
    exit
  fi
  ip link set lo up
  hostname localhost
  root=$work/root
}

fetch_debian() {
  [ ! -d "$debian" ] || return 0
  rm -rf "$debian.new"
  debootstrap --variant=minbase --include=curl,systemd bookworm "$debian.new" >/dev/null
  mv "$debian.new" "$debian"
}

# Unpacks the image into $work/bundle, as a container engine would.
unpack_image() {
  mkdir "$work/layout"
  tar -xf "$packages/chronik-image.tar" -C "$work/layout"
  umoci unpack --image "$work/layout:chronik:latest" "$work/bundle"
}

of_process() { jq -r ".process | $1" "$work/bundle/config.json"; }

# Makes the image the $root, and sets `contained` to the prefix that runs a command there, as the image's user.
mount_image() {
  unpack_image
  mv "$work/bundle/rootfs" "$root"
  mount_root
  mapfile -t environment < <(of_process '.env[]')
  # shellcheck disable=SC2034 # For the tests.
  contained=(env -i "${environment[@]}" chroot "--userspec=$(of_process '"\(.user.uid):\(.user.gid)"')" "$root" env)
}

mount_root() {
  mount --bind "$root" "$root"
  mount -t proc proc "$root/proc"
  for device in null zero random urandom; do
    [ -e "$root/dev/$device" ] || touch "$root/dev/$device"
    mount --bind "/dev/$device" "$root/dev/$device"
  done
  echo '127.0.0.1 localhost' >"$root/etc/hosts"
}

inside() {
  env -i PATH=/usr/sbin:/usr/bin:/sbin:/bin LANG=C.UTF-8 chroot "$root" "$@"
}

# The one in the directory $1.
install_package() {
  cp "$1"/chronik_*.deb "$root/root/chronik.deb"
  inside dpkg -i /root/chronik.deb >/dev/null
}

# expect WHAT WANTED SEEN
expect() {
  [ "$2" = "$3" ] || { printf 'FAILED: %s: wanted %s, saw %s\n' "$@" && tail -n 20 "$work/log" && exit 1; }
  echo "ok: $1"
}

# await WHAT COMMAND...
await() {
  local end=$((SECONDS + 180))
  until "${@:2}" >/dev/null 2>&1; do
    [ $SECONDS -lt $end ] || expect "$1" "it within 180 s" nothing
    sleep 0.1
  done
}
