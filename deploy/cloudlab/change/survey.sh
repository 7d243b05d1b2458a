# Sourced by deploy.sh: finds out what the machines have, also those that have left the hosts file.
# It changes nothing there. survey.ts reads the result.
#
#   AGORA_LOST  the login of a machine whose ledger is lost: a copy on its successor counts instead
#
# shellcheck shell=bash disable=SC2154

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
processes_wanted=$(read_processes <"$hosts")
# The machines that have left the file, as ADDRESS LOGIN, and what was found on all.
former=
findings=

# Runs in $home. Under another address, a machine has the same identity.
# shellcheck disable=SC2016
inventory='
  echo identity $(uname -n) $(cat /proc/sys/kernel/random/boot_id) $(stat -c %d:%i .)
  [ ! -e hosts.now ] || echo unfinished
  for file in data/*-*/postgres data/*-*/incoming data/*-*/outgoing data/payment/ledger.*; do
    if [ -e "$file" ] || [ -L "$file" ]; then echo "file ${file#data/}"; fi
  done
  for group in $(ls started 2>/dev/null); do
    echo "version $(head -n 1 started/$group)"
    [ ! -e data/cluster-$group.json ] || echo "started $(tr -d "\n" <data/cluster-$group.json)"
  done
  [ ! -e data/cluster.json ] || echo "up $(tr -d "\n" <data/cluster.json)"
'

# Prints nothing unless it has all: look_at ADDRESS LOGIN
look_at() {
  local is_there found placed
  is_there=$(on "$2" "[ ! -d $home ] || echo yes" </dev/null) || return 0
  [ -n "$is_there" ] || { echo "identity new $1" && return; }
  found=$(as_root "$2" sh <<<"$inventory") || return 0
  placed=$(as_owner "$2" "cat hosts.now 2>/dev/null || [ ! -e hosts ] || cat hosts" </dev/null |
    { read_processes 2>/dev/null || true; } | sed 's/^/placed /') || return 0
  printf '%s\n' "$found" "$placed"
}

# One failure of ssh must not make a machine pass for dead.
look_twice() { look_at "$@" | grep . || look_at "$@"; }

# From lines of processes, one for each machine: ADDRESS LOGIN
addresses() { awk 'NF && !seen[$1]++ { print $1, $3 }'; }

# Looks at all machines at the same time. One that has left and did not answer is not asked again.
survey() {
  local address login all
  all=$(addresses <<<"$processes_wanted" && echo "$former")
  while read -r address login; do
    [ -z "$address" ] || [ -e "$work/$address.gone" ] || look_twice "$address" "$login" >"$work/$address" &
  done <<<"$all"
  wait
  findings=
  while read -r address login; do
    [ -n "$address" ] || continue
    if ! grep -qxF "$address $login" <<<"$former"; then
      [ -s "$work/$address" ] || fail "$login does not say what it has. Run deploy.sh again."
    elif ! grep -q '^placed ' "$work/$address"; then
      # If it answers, it serves another purpose by now.
      : >"$work/$address"
      touch "$work/$address.gone"
    fi
    findings+="machine $address $login"$'\n'$(cat "$work/$address")$'\n'
    [ "$login" != "${AGORA_LOST:-}" ] || findings+=$'given-up\n'
  done <<<"$all"
}

# Whether a machine was last told of other processes than the hosts file has.
is_changed() {
  local address login placed
  ! grep -Eq '^(unfinished|up )' <<<"$findings" || return 0
  while read -r address login; do
    placed=$(awk '$1 == "placed" { print $2, $3 }' "$work/$address" | sort -u)
    [ -z "$placed" ] || [ "$placed" = "$(cut -d ' ' -f 1,2 <<<"$processes_wanted" | sort -u)" ] || return 0
  done < <(addresses <<<"$processes_wanted")
  return 1
}

# Adds the machines that the others know to $former, and those that answer to $machines.
find_former_machines() {
  local found address login
  while true; do
    found=$({ echo "$processes_wanted" && sed -n 's/^placed //p' <<<"$findings"; } | addresses |
      tail -n "+$(($(addresses <<<"$processes_wanted" | wc -l) + 1))")
    [ "$(wc -w <<<"$found")" -gt "$(wc -w <<<"$former")" ] || break
    former=$found
    survey
  done
  while read -r address login; do
    [ -z "$address" ] || [ -e "$work/$address.gone" ] || machines+=$'\n'"$login former"
  done <<<"$former"
}

# If all machines are new, only this note tells that there is a marketplace already.
remember_machines() { { echo "$processes_wanted" >"$hosts.deployed"; } 2>/dev/null || true; }

refuse_strangers() {
  local known
  if [ ! -s "$hosts.deployed" ] || grep -Eq '^(placed|up) ' <<<"$findings"; then return; fi
  known=$(addresses <"$hosts.deployed" | cut -d ' ' -f 1)
  # The same machines with new disks, as before a restore.
  if grep -qvxFf <(cut -d ' ' -f 1 <<<"$processes_wanted") <<<"$known"; then
    fail "No machine of $hosts belongs to the marketplace that it was last deployed to, so this would begin an empty one.
To move the marketplace, keep one of its machines for this run: ${known%%$'\n'*} client
To begin a new one: rm $hosts.deployed"
  fi
}
