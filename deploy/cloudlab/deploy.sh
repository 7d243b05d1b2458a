#!/usr/bin/env bash
# Installs Agora on all machines of a hosts file, and starts the marketplace. Run it again after a
# change of the hosts file or of the project: it replaces what has changed, one machine after the
# other, while people go on buying. It stops if something else does not work. If processes are to
# change their places, it shows its plan, and asks if it has a terminal. You can interrupt it at any
# time, and run it again.
#
#   deploy.sh HOSTS
#   deploy.sh HOSTS plan      only shows the plan
#   deploy.sh HOSTS stop      stops it; the data stays
#
# You need to log in to each machine with ssh, without a password, as a user who may use sudo
# without one. The machines get the commit that is checked out here, and the settings of
# bootstrap.sh that are set here: AGORA_HOME, AGORA_NODE, AGORA_NODE_MIRROR, AGORA_SYSTEMD.
# shellcheck source-path=SCRIPTDIR
. "$(dirname "$0")/machines.sh"
. "$(dirname "$0")/change/survey.sh"
. "$(dirname "$0")/change/change.sh"

with_settings="env"
for name in AGORA_HOME AGORA_NODE AGORA_NODE_MIRROR AGORA_SYSTEMD; do
  if [ -n "${!name:-}" ]; then with_settings+=$(printf ' %s=%q' "$name" "${!name}"); fi
done
bootstrap="$with_settings $home/project/deploy/cloudlab/bootstrap.sh"

# How many products groups the hosts file has: by its lines, or else by its setting.
product_groups() {
  {
    echo 1
    grep -Eo ' products[2-8]-' <<<"$machines" ||
      tr -d '\000' <"$hosts" | LC_ALL=C grep -aEo '^[^#]*PRODUCT_GROUPS *=[^#0-9]*[0-9]' || true
  } | grep -o '[0-9]' | sort -n | tail -n 1
}

# The following get the login of a machine.
log_in() { on "$1" "sudo -n true"; }
# How many products groups it knows, if one of these files is there: known_groups FILES LOGIN
known_groups() {
  as_owner "$2" "ls -d $1 >/dev/null && cat environment" 2>/dev/null |
    awk -F "'" '$1 == "PRODUCT_GROUPS=" { count = $2 } END { if (NR) print count ? count : 1 }'
}
known_secret() { on "$1" "sudo -n cat $home/data/cluster-secret 2>/dev/null || true" | awk NF; }
stop() { on "$1" "[ ! -e $home/project ] || $bootstrap stop"; }
restart() { on "$1" "$bootstrap services"; }
start() { on "$1" "$bootstrap services ready"; }

# The hosts file for a machine with these processes. Only buyer servers need the secrets of the mail
# server and of Stripe, and only products replicas the keys of the bucket. The lines stay as empty
# ones, because messages name lines by their numbers.
hosts_for() {
  local start=$'^(\357\273\277)?[ \t]*(export[ \t]+)?' value=$'[ \t]*=[^\r]*'
  local unneeded=
  [[ " $1" = *" buyer-"* ]] || unneeded='|SMTP_URL|MAIL_FROM|PAYMENT_PROVIDER|STRIPE_[A-Z_]+'
  [[ " $1" = *" products"* ]] || unneeded+='|PICTURES_S3_[A-Z]+_KEY'
  if [ -z "$unneeded" ]; then
    cat "$hosts"
  else
    LC_ALL=C sed -E "s/$start(${unneeded#|})$value//" "$hosts"
  fi
}

# Gives a machine the commit, beside the one that runs.
unpack() {
  on "$1" "[ -d $home/versions/$commit ]" ||
    git -C "$project" archive --format=tar.gz --prefix=versions/new/ "$commit" |
    as_owner "$1" "rm -rf versions/new && tar -xz && mv versions/new versions/$commit"
}

# Builds the new version beside the one that runs. If that fails, the machine keeps the old one.
install() {
  on "$1" "sudo -n mkdir -p $home &&
    { [ \$(stat -c %U $home) != root ] || sudo -n chown \$(id -u):\$(id -g) $home; }"
  printf %s "$secret" | as_owner "$1" "mkdir -p data && umask 077 &&
    { [ -s data/cluster-secret ] || cat >data/cluster-secret; } && sync data/cluster-secret"
  [ -z "$plan" ] || tell_places present "$1"
  # Its settings may contain passwords.
  hosts_for "$2" | as_owner "$1" "umask 077 && cat >hosts.new && sync hosts.new && mv hosts.new hosts"
  unpack "$1"
  on "$1" "$with_settings $home/versions/$commit/deploy/cloudlab/bootstrap.sh node project environment"
}

remove_old_versions() {
  as_owner "$1" "for old in versions/* node-v*; do
    [ \$old -ef project ] || [ \$old -ef node ] || rm -rf \$old; done"
}

step() { echo "== $*"; }

# Puts the names of the processes before each line: label FUNCTION LOGIN PROCESSES
label() { "$1" "$2" "$3" 2>&1 | sed -u "s/^/$3: /"; }

# Whether the customers group and a products group take writes, so that people may be buying. It asks
# three times, because a group that elects a leader takes none for a moment.
is_in_use() {
  local pause code report
  for pause in 0 2 2; do
    sleep "$pause"
    code=0
    report=$(on "$client" "$home/agora status -o json") || code=$?
    [[ $report = *customers-* && $code -lt 32 ]] || fail "$client does not say what works. Run deploy.sh again."
    # The exit code is odd if a group takes no writes.
    if [ $((code % 2)) = 0 ]; then return 0; fi
  done
  takes_writes customers "$report" && takes_writes 'products[2-8]?' "$report"
}

# Whether a member of such a group does, by the JSON of ./agora status: takes_writes GROUP JSON
takes_writes() {
  awk '{ gsub(/[{]"name":/, "\n"); print }' <<<"$2" | grep -E "^\"$1-.*\"writable\":true" >/dev/null
}

# Waits until all processes work, but for those that the plan has yet to bring back.
until_whole() {
  local absent
  absent=$(lines_of absent | paste -s -d , -)
  if [ -z "$absent" ]; then
    on "$client" "$home/agora status --wait 120"
  else
    on "$client" "$bootstrap without:$absent"
  fi
}

# Restarts one machine after the other. Those where nothing works come first: they disturb nobody.
# Then come replicas, because upgraded servers may depend on upgraded replicas.
restart_in_turn() {
  local working turns turn login processes report
  working=$(on "$client" "$home/agora status" | awk '$4 == "ready" { printf " %s ", $1 }') || true
  [ -n "$working" ] || fail "$client does not say what works. Run deploy.sh again."
  turns=$(awk -v working="$working client " '{
    turn = 0
    for (i = 2; i <= NF; i++) if (index(working, " " $i " ")) turn = 2
    if (turn && / (customers|products[2-8]?)-/) turn = 1
    print turn, $0
  }' <<<"$machines" | sort -s -n -k 1,1)
  while read -r turn login processes; do
    if [ "$turn" != 0 ]; then
      report=$(until_whole </dev/null 2>&1) ||
        fail "$report
Something does not work, so $processes was not restarted. Solve this, and run deploy.sh again.
To restart it all the same: ssh $login $bootstrap"
    fi
    label restart "$login" "$processes" </dev/null
  done <<<"$turns"
}

# What runs with another version or other settings, and can be restarted while people are buying.
restart_if_in_use() {
  is_in_use || return 0
  on "$client" "$bootstrap rolling"
  step "Restarting what has changed, one machine after the other"
  restart_in_turn
}

case "$*" in
  '' | plan) ;;
  stop) on_all label stop; exit ;;
  *) fail "deploy.sh does not know \"$*\". See deploy.sh --help." ;;
esac

project=$(git -C "$(dirname "$0")" rev-parse --show-toplevel)
commit=$(git -C "$project" rev-parse --short=12 HEAD)

step "Checking the machines"
on_all label log_in
wanted=$(product_groups)
survey
refuse_strangers
if is_changed; then find_former_machines; fi
known=$(on_all known_groups 'data/customers-*' 2>/dev/null | sort -n | tail -n 1) || true
[ "${known:-1}" -le "$wanted" ] ||
  fail "This marketplace has $known products groups, and $hosts has $wanted. You cannot remove a group."
# A server that does not know a new group could split a seller over two groups.
known=$(on_all known_groups 'started/*' 2>/dev/null | sort -n | head -n 1) || true
[ "${known:-$wanted}" -ge "$wanted" ] ||
  fail "To add a products group, stop the marketplace first; all data is kept: $0 $hosts stop"
# New machines get the secret of the others, whoever has set those up.
secret=$(on_all known_secret | sort -u)
[[ $secret != *$'\n'* ]] ||
  fail "These machines belong to different marketplaces: $home/data/cluster-secret is not the same on all."
# On CloudLab, bootstrap.sh makes the secret, so that a machine with a new disk gets the same.
if [ -z "$secret" ] && ! on "$client" "command -v geni-get" >/dev/null; then
  secret=$(head -c 32 /dev/urandom | base64)
fi

plan=
if is_changed; then show_plan; elif [ "$*" = plan ]; then echo "No process changes its place."; fi
[ "$*" != plan ] || exit 0
confirm_plan

step "Installing commit $commit"
git -C "$project" diff --quiet HEAD || echo "Your changes that are not committed are left out."
on_all label install
remember_machines
[ -z "$plan" ] || follow_plan

# A new machine can run ./agora status only after the installation.
restart_if_in_use

# What runs already is left alone. The replicas of a new group need each other.
step "Waiting until all processes are ready"
on_all label start
on_all label remove_old_versions
echo "The marketplace is ready. To use it: ssh -t $client $home/agora buyer"
