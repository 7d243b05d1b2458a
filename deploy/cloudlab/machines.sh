# Sourced by the scripts that work on all machines of a hosts file: finds them, and runs commands
# there by ssh.
#
#   AGORA_HOME   what bootstrap.sh calls AGORA_HOME on the machines     /var/lib/agora
#
# shellcheck shell=bash
set -euo pipefail

fail() { echo "$*" >&2 && exit 1; }

# The comment at the top of a script is its help.
if [ $# = 0 ] || [[ " $* " = *" --help "* ]]; then
  sed -n '2,/^[^#]/{/^#/!d;/^# shellcheck/d;s/^# \?//;p}' "$0"
  exit $(($# == 0 ? 2 : 0))
fi
hosts=$1
shift
[ -r "$hosts" ] || fail "There is no $hosts. Copy $(dirname "$0")/hosts.example, and put your machines into it."
export home=${AGORA_HOME:-/var/lib/agora}

# From a hosts file, one line for each machine: its login, and its processes.
read_machines() {
  awk '
    { sub(/\r$/, ""); sub(/(^|[ \t])#.*/, "") }
    /^[ \t]*[A-Z][A-Z0-9_]*=/ || NF < 2 { next }
    !($1 in login) { order[++count] = $1; login[$1] = $1; gsub(/[][]/, "", login[$1]) }
    NF > 2 { login[$1] = $3 }
    { processes[$1] = processes[$1] " " $2 }
    END { for (i = 1; i <= count; i++) print login[order[i]] processes[order[i]] }
  '
}
machines=$(read_machines <"$hosts")
[ -n "$machines" ] || fail "$hosts names no machines."

# The machine from which people use the marketplace, or else the last one.
client=$(grep -E ' client( |$)' <<<"$machines" || tail -n 1 <<<"$machines")
client=${client%% *}

# Runs a command on a machine: on LOGIN COMMAND. Fails within a minute if the machine dies.
on() {
  ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 \
    -o StrictHostKeyChecking=accept-new "$1" "$2"
}

# Runs a command of these scripts for all machines at the same time. It gets the login and the
# processes of the machine as further arguments. Fails if it fails for any, and names those.
on_all() {
  local login processes pids=() names=() n failed=
  while read -r login processes; do
    "$@" "$login" "$processes" </dev/null &
    pids+=($!)
    names+=("$processes ($login)")
  done <<<"$machines"
  for n in "${!pids[@]}"; do wait "${pids[n]}" || failed+=", ${names[n]}"; done
  [ -z "$failed" ] || { echo "It failed on ${failed#, }. The lines above say why." >&2 && return 1; }
}
