#!/usr/bin/env bash
# Runs a command that uses the operator's files or logins as the operator, although DATA_DIR belongs
# to the user of the services. The command gets a copy of the secret, and of what the machine knows
# about its groups and the decimals of its currency.
#
#   as-operator.sh SERVICE-USER COMMAND…
set -eu
user=$1 data=$DATA_DIR
shift

as_service() {
  if [ "$(id -u)" = 0 ]; then /sbin/runuser -u "$user" -- "$@"; else sudo -u "$user" "$@"; fi
}

copy=$(mktemp -d)
trap 'rm -rf "$copy"' EXIT
for path in $(cd / && as_service find "$data/" -maxdepth 1 -type f -regextype posix-extended \
  -regex '.*/(cluster-secret|keep-secret|(currency|public|(known-)?members|pinned-[a-z0-9]+)\.json)' -printf '%f\n'); do
  (umask 077 && cd / && as_service cat "$data/$path" >"$copy/$path")
done

# Ctrl-C is for the command, which may go on after it.
trap : INT
code=0
DATA_DIR=$copy "$@" || code=$?

# The machine must keep a first pin, and the note that a backup needs the secret.
for path in "$copy"/keep-secret "$copy"/pinned-*.json; do
  [ -e "$path" ] || continue
  # shellcheck disable=SC2016
  (cd / && as_service sh -c '[ -e "$0" ] || { umask 077 && set -C && cat >"$0"; }' \
    "$data/${path##*/}" <"$path")
done
exit "$code"
