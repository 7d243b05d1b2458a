#!/usr/bin/env bash
# Shows how far each machine is, and the state of the marketplace.
#
#   status.sh HOSTS
#
# The exit code is 0 if all machines are ready and everything works.
# shellcheck source-path=SCRIPTDIR
. "$(dirname "$0")/machines.sh"

show() {
  local state
  state=$(on "$1" "cat $home/state 2>/dev/null || echo NOT INSTALLED" 2>&1) ||
    state="NOT REACHED: $1: ${state##*$'\n'}"
  printf '%-32s %s\n' "$2" "$state"
  [ "$state" = READY ]
}

ready=0
on_all show 2>/dev/null | sort -V || ready=1
on "$client" "$home/agora status --wait 1" || ready=1
exit "$ready"
