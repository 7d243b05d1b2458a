# Sourced by deploy.sh: gives each machine the new settings and the new version in its turn, and
# restarts what has changed. The machine itself decides when that is safe: see turn.ts.
#
# shellcheck shell=bash disable=SC2154

# The processes that the plan has yet to bring back. Nobody waits for them.
absent() { lines_of absent | paste -s -d , -; }

# Prints a line of $machines, after what the machine says about itself: idle, broken, blocked or
# working.
standing() {
  local said
  said=$(on "$1" "$bootstrap node:next standing:$(absent)" 2>&1) || fail "$2: $said"
  said=$(sed -n 's/^standing //p' <<<"$said")
  [[ $said =~ ^(idle|broken|blocked|working)$ ]] ||
    fail "$1 does not say what works. Run deploy.sh again."
  echo "$said $1 $2"
}

switch() { on "$1" "$bootstrap switch services"; }

way_back() {
  echo "No further machine was changed. To take back new settings, deploy the former file."
}

# take_turn STANDING LOGIN PROCESSES
take_turn() {
  local said
  said=$(on "$2" "$bootstrap node:next turn:$(absent)" 2>&1) ||
    fail "$(grep -Ev '^(== |FAILED: )' <<<"$said")
Something does not work, so $3 was not restarted. Solve this, and run deploy.sh again.
$(way_back)
To restart it all the same: ssh $2 $bootstrap switch services"
  label switch "$2" "$3" || fail "$(way_back)"
  # What was broken may need machines that have not had their turn.
  [ "$1" = working ] || return 0
  said=$(on "$2" "$bootstrap back:$(absent)" 2>&1) ||
    fail "$(grep -Ev '^(== |FAILED: )' <<<"$said")
$(way_back)"
}

# Machines on which nothing runs disturb nobody, and the replicas of a new group need each other.
# Broken ones come next, because the change may be their repair. Then come replicas, because
# upgraded servers may depend on upgraded replicas.
roll() {
  local standings turns standing login processes
  standings=$(on_all standing)
  # They have answered in any order.
  turns=$(awk '
    NR == FNR { standing[$2] = $1; next }
    { said = standing[$1]; turn = / (customers|products[2-8]?)-/ ? 2 : 3 }
    said != "idle" { print (said == "broken" ? 0 : said == "blocked" ? 1 : turn), said, $0 }
  ' <(echo "$standings") - <<<"$machines" | sort -s -n -k 1,1 | cut -d ' ' -f 2-)
  on_some "$(sed -n 's/^idle //p' <<<"$standings")" label switch
  [ -n "$turns" ] || return 0
  step "Restarting what has changed, one machine after the other"
  while read -r standing login processes; do
    take_turn "$standing" "$login" "$processes" </dev/null
  done <<<"$turns"
}
