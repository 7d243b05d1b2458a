#!/usr/bin/env bash
# Measures the marketplace from the machine `client`, and prints the report. It adds items and buys
# those of others, so a public marketplace refuses it.
#
#   run-bench.sh HOSTS [OPTIONS OF ./agora bench] > report.md
#   run-bench.sh HOSTS --clients 10,100 --seconds 30 > report.md
#   run-bench.sh HOSTS failures [OPTIONS OF ./agora bench failures] > report.md
#
# `failures` measures while nothing, two servers, a follower or the leader fails. It kills them
# through your logins, so `client` needs none. They come back after each run, and after Ctrl-C.
# shellcheck source-path=SCRIPTDIR
. "$(dirname "$0")/machines.sh"

if [ "${1:-}" != failures ]; then
  on "$client" "$home/agora bench --data-dir $home/data${*:+$(printf ' %q' "$@")}"
  exit
fi
shift

# Carries out the orders for one process, on its machine: victim PROCESS
victim() {
  local login
  login=$(name=$1 awk '{ for (i = 2; i <= NF; i++) if ($i == ENVIRON["name"]) print $1 }' <<<"$machines")
  if [ -z "$login" ]; then
    echo "$hosts has no line for $1." >&2
  else
    on "$login" "$home/agora bench victim $1" || true
  fi
  echo "$1 ended"
  # An order that is already on its way must not break the pipe of relay().
  cat >/dev/null
}

# Passes each line "@PROCESS ORDER" to that victim, whose answers go to descriptor 3. All other
# lines are the report. See lab/bench/failures/victim.ts.
relay() {
  local line name pipe
  while IFS= read -r line; do
    if [[ ! $line =~ ^@([a-z0-9]+-[0-9]+)\ (.*) ]]; then
      printf '%s\n' "$line"
      continue
    fi
    name=${BASH_REMATCH[1]} line=${BASH_REMATCH[2]}
    if [ -z "${pipes[$name]:-}" ]; then
      exec {pipe}> >(victim "$name" >&3)
      pipes[$name]=$pipe
    fi
    echo "$line" >&"${pipes[$name]}"
  done
}

declare -A pipes
folder=$(mktemp -d)
trap 'rm -r "$folder"' EXIT
mkfifo "$folder/answers"
# Thus relay() ends with this script, however that ends. All logins then read the end of their input.
shopt -s lastpipe
# shellcheck disable=SC2094
on "$client" "$home/agora bench failures --data-dir $home/data --relayed${*:+$(printf ' %q' "$@")}" \
  <"$folder/answers" | relay 3>"$folder/answers"
