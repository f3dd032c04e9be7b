#!/usr/bin/env bash
# Runs a command in a booted guest, as "dev". Needs socat.
#
#   ssh.sh DIRECTORY [COMMAND]
set -euo pipefail
guest=$(realpath "$1")
shift

options=(-F /dev/null -i "$guest/key" -S "$guest/control" -o LogLevel=ERROR -o StrictHostKeyChecking=no
  -o UserKnownHostsFile=/dev/null -o KexAlgorithms=curve25519-sha256 -o "ProxyCommand=socat - UNIX:$guest/ssh.sock")
# The serial port carries one connection, so all commands share it.
if ! ssh "${options[@]}" -O check dev@guest 2>/dev/null; then
  rm -f "$guest/control"
  setsid ssh "${options[@]}" -M -N -f dev@guest </dev/null >/dev/null 2>"$guest/ssh.log"
fi
exec ssh "${options[@]}" dev@guest "$@"
