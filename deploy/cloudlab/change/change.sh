# Sourced by deploy.sh: gets the plan of plan.ts from a machine, and follows it. script.ts explains
# the lines of $plan.
#
# shellcheck shell=bash disable=SC2034,SC2154

lines_of() { sed -n "s/^$1 //p" <<<"$plan"; }

# Asks a machine that has the marketplace's secret, and reaches its groups.
make_plan() {
  hosts_for '' | as_data_owner "$guide" "umask 077 && cat >data/hosts.wanted"
  plan=$(as_data_owner "$guide" "DATA_DIR=data node.next/bin/node \
    versions/$commit/dist/deploy/cloudlab/main.js plan data/hosts.wanted
    code=\$?; rm data/hosts.wanted; exit \$code" <<<"$findings") ||
    fail "There is no plan for $hosts. The lines above say why."
  machines=$(lines_of machine)
}

show_plan() {
  guide=$(awk '$1 == "machine" { login = $3 } $1 == "placed" || $1 == "up" { print login; exit }' <<<"$findings")
  step "Planning on $guide"
  make_plan
  lines_of step | awk '{ printf "%3d. %s\n", NR, $0 } END { if (!NR) print "No process changes its place." }'
  warn_of_gone
}

warn_of_gone() {
  lines_of gone | sed "s|.*|& is not reached. If it returns, run this there: $home/project/deploy/cloudlab/bootstrap.sh stop|"
}

confirm_plan() {
  local answer
  [ -n "$(lines_of step)" ] && [ -t 0 ] && [ -t 1 ] || return 0
  read -r -p "Go on? [y/N] " answer
  [[ $answer = [yY]* ]] || fail "Nothing was changed."
}

# Tells a machine where the processes are: tell_places present|next LOGIN
tell_places() {
  lines_of "$1" | as_owner "$2" "umask 022 && cat >hosts.now.new &&
    sync hosts.now.new && mv hosts.now.new hosts.now"
}

# Runs steps of bootstrap.sh, and shows what they say only if they fail: quietly LOGIN STEPS
quietly() {
  local output
  output=$(on "$1" "$bootstrap $2" 2>&1) || fail "$1: $output"
}

prepare() { tell_places "$1" "$2" && quietly "$2" places; }
finish() { as_owner "$1" "rm -f hosts.now" && quietly "$1" environment; }

# The ledger has its usual name on at most one machine, and only there can the service start.
# move_ledger FROM TO
move_ledger() {
  local ledger=data/payment/ledger.jsonl sum
  quietly "$1" handover
  sum=$(as_data_owner "$1" "sha256sum <$ledger.leaving")
  as_data_owner "$1" "cat $ledger.leaving" |
    as_data_owner "$2" "umask 077 && mkdir -p data/payment && cat >$ledger.part"
  [ "$(as_data_owner "$2" "sha256sum <$ledger.part")" = "$sum" ] ||
    fail "The ledger did not arrive whole on $2. Run deploy.sh again."
  as_data_owner "$2" "sync $ledger.part && [ ! -e $ledger ] && mv $ledger.part $ledger &&
    sync data/payment data/"
}

# run COMMAND LOGIN WORDS
run() {
  case $1 in
    # A machine that starts a group has its turn with that, so that it starts nothing outdated.
    bootstrap) quietly "$2" "${3/#services/switch services}" ;;
    agora) on "$2" "$home/agora $3" ;;
    ledger) move_ledger "$2" "$3" ;;
    open)
      roll
      quietly "$guide" writable
      ;;
  esac
}

runs_other_version() { grep '^version ' <<<"$findings" | grep -v "/versions/$commit\$" >/dev/null; }

has_new_settings() {
  as_owner "$1" '[ ! -e hosts.next ] || [ "$(grep -a = hosts)" = "$(grep -a = hosts.next)" ]'
}

# Whether something runs that has another version or other settings.
runs_outdated() {
  runs_other_version ||
    { grep -q '^version ' <<<"$findings" && ! on_all has_new_settings 2>/dev/null; }
}

follow_plan() {
  local last='' told='' is_upgraded='' command login words
  while true; do
    survey
    make_plan
    # A new version and new settings must prove themselves on one machine before a step gives them
    # to the next.
    if [ -z "$is_upgraded$(lines_of first)" ] && [ -n "$(lines_of step)" ] && runs_outdated; then
      on_all prepare present
      roll
      is_upgraded=yes told=''
      continue
    fi
    [ "$(lines_of next)" = "$told" ] || on_all prepare next
    told=$(lines_of next)
    [ -n "$(lines_of step)" ] || break
    [ "$(lines_of 'do')" != "$last" ] || fail "This step had no effect. See status.sh, and run deploy.sh again."
    last=$(lines_of 'do')
    step "$(lines_of step | sed -n 1p)"
    while read -r command login words; do run "$command" "$login" "$words" </dev/null; done <<<"$last"
  done
  warn_of_gone
}

# Call it when all machines have the new hosts file. Those that have left keep their hosts.now, so
# they start nothing when they boot.
finish_plan() {
  machines=$(read_machines <"$hosts")
  on_all finish
}
