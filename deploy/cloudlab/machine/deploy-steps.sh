# Sourced by bootstrap.sh: the steps that only deploy.sh asks for. The new hosts file is
# hosts.wanted while it is checked, and hosts.next until the turn of this machine.
#
# shellcheck shell=bash disable=SC2154

# Fails if this machine could not run with hosts.wanted. See check/check.ts.
step_check() {
  local code=0
  if is_handed_over; then
    share "$home/hosts.wanted"
    grant_files_of "$home/hosts.wanted"
  fi
  ask check "$home/hosts.wanted" "$hosts" || code=$?
  rm "$home/hosts.wanted"
  return "$code"
}

step_admit() {
  has_systemd || return 0
  admit_user "$hosts.next"
  try_confined "$hosts.next"
}

newest_hosts() { if [ -e "$hosts.next" ]; then echo "$hosts.next"; else echo "$hosts"; fi; }

runs_something() {
  local group
  for group in $(known_groups); do ! is_running "$group" || return 0; done
  return 1
}

# These three are explained in change/turn.ts.
step_standing() {
  if runs_something; then ask standing "$(newest_hosts)" "$1"; else echo "standing idle"; fi
}
step_turn() { ask turn "$(newest_hosts)" "$1"; }
step_back() { ask back "$hosts" "$1"; }

step_switch() {
  [ ! -e "$hosts.next" ] || mv "$hosts.next" "$hosts"
  step_node ''
  step_project
  step_environment
}

# Applies hosts.now. If the settings of this machine do not fit it, that waits for its turn.
step_places() {
  if ask environment "$hosts" "$home/environment" >/dev/null 2>&1; then step_environment; fi
}

# The following are for changes of places. See change/steps.ts.
step_writable() { ask writable "$(newest_hosts)"; }
step_answers() { ask answers "$hosts" "$1"; }
step_votes() { ask votes "$hosts" "$1"; }

# Stops a replica that has left this machine, but not the others of its group here.
step_retire() {
  local group=${1%%[-0-9]*} groups
  groups=$(ask groups "$hosts")
  if is_running "$group" && grep -q "^$group " <<<"$groups"; then
    echo "retired $1" >>"$home/started/$group"
    ask retire "$hosts" "$1"
  else
    stop "$group"
  fi
}

# Stops the payment service. It does not start here again while the ledger has this other name.
step_handover() {
  stop payment
  # If it was killed, its process may have outlived it.
  ask retire "$hosts" payment
  as_data_owner rm -f "$DATA_DIR/drills/payment"
  ! has_data "$ledger" || as_data_owner mv "$ledger" "$ledger.leaving"
  as_data_owner sync -f "$ledger.leaving"
}

step_forget() { as_data_owner rm -f "$ledger.leaving"; }

# Stops ./agora up for good. Its files have addresses on loopback.
step_down() {
  "$home/agora" down
  as_data_owner rm -f "$DATA_DIR"/{members,known-members,cluster}.json
}
