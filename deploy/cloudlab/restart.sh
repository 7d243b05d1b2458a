#!/usr/bin/env bash
# Restarts all processes, one after the other, while people go on buying. It stops at the first
# problem. Solve that, then run it again.
#
#   restart.sh HOSTS [GROUP]
#
# To upgrade or to change settings, use deploy.sh.
# shellcheck source-path=SCRIPTDIR
. "$(dirname "$0")/machines.sh"

groups='customers products seller buyer payment portals'
[[ " $groups " = *" ${1:-payment} "* ]] || fail "There is no group $1. The groups are: $groups"
for group in ${1:-$groups}; do
  while read -r login processes; do
    if grep -Eqw "${group/portals/portal}[2-8]?" <<<"$processes"; then
      on "$login" "$home/agora restart --rolling $group" </dev/null
    fi
  done <<<"$machines"
done
