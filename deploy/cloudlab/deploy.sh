#!/usr/bin/env bash
# Installs Agora on all machines of a hosts file, and starts the marketplace. Run it again after a
# change of the hosts file or of the project. It first lets each machine check the file, and then
# replaces what has changed, one machine after the other, while people go on buying. It stops if
# something does not work; the former file then takes a change of settings back. If processes are to
# change their places, it shows its plan, and asks if it has a terminal. You can interrupt it at any
# time, and run it again.
#
#   deploy.sh HOSTS
#   deploy.sh HOSTS plan      only checks the file, and shows the plan
#   deploy.sh HOSTS stop      stops it; the data stays
#
# You need to log in to each machine with ssh, without a password, as a user who may use sudo
# without one. The machines get the commit that is checked out here, and the settings of
# bootstrap.sh that are set here: AGORA_HOME, AGORA_NODE, AGORA_NODE_MIRROR, AGORA_SYSTEMD.
# shellcheck source-path=SCRIPTDIR
. "$(dirname "$0")/machines.sh"
. "$(dirname "$0")/change/survey.sh"
. "$(dirname "$0")/change/change.sh"
. "$(dirname "$0")/change/roll.sh"

with_settings="env"
for name in AGORA_HOME AGORA_NODE AGORA_NODE_MIRROR AGORA_SYSTEMD; do
  if [ -n "${!name:-}" ]; then with_settings+=$(printf ' %s=%q' "$name" "${!name}"); fi
done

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
  as_root "$2" "ls -d $1 >/dev/null && cat environment" 2>/dev/null |
    awk -F "'" '$1 == "PRODUCT_GROUPS=" { count = $2 } END { if (NR) print count ? count : 1 }'
}
known_secret() { on "$1" "sudo -n cat $home/data/cluster-secret 2>/dev/null || true" | awk NF; }
stop() {
  on "$1" "[ ! -e $home/project ] || $with_settings $home/project/deploy/cloudlab/bootstrap.sh stop"
}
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

# Gives a machine its hosts file under another name: send NAME LOGIN PROCESSES
send() {
  # Its settings may contain passwords.
  hosts_for "$3" | as_owner "$2" "umask 077 && rm -f $1 && cat >$1 && sync $1"
}

# Builds the commit beside the one that runs, and lets it check the hosts file. Nothing that the
# machine runs with changes, also not at its next boot.
check() {
  on "$1" "sudo -n mkdir -p -m 755 $home &&
    { [ \$(stat -c %U $home) != root ] || sudo -n chown \$(id -u) $home; }"
  on "$1" "[ -d $home/versions/$commit ]" ||
    git -C "$project" archive --format=tar.gz --prefix=versions/new/ "$commit" |
    as_owner "$1" "umask 022 && rm -rf versions/new && tar -xz --no-same-permissions &&
      mv versions/new versions/$commit"
  send hosts.wanted "$1" "$2"
  on "$1" "$bootstrap node:next build check"
}

# Prepares the turn of a machine.
install() {
  as_owner "$1" "mkdir -p data"
  printf %s "$secret" | as_data_owner "$1" "umask 077 &&
    { [ -s data/cluster-secret ] || cat >data/cluster-secret; } && sync data/cluster-secret"
  send hosts.next "$1" "$2"
  on "$1" "$bootstrap node:next admit"
}

# A new machine runs nothing, so it need not wait for its turn.
join() {
  [ -z "$plan" ] || tell_places present "$1"
  on "$1" "[ -s $home/hosts ] || $bootstrap switch"
}

remove_old_versions() {
  as_owner "$1" "for old in versions/* node-v*; do
    [ \$old -ef project ] || [ \$old -ef node ] || rm -rf \$old; done"
}

step() { echo "== $*"; }

# Puts the names of the processes before each line: label FUNCTION LOGIN PROCESSES
label() { "$1" "$2" "$3" 2>&1 | sed -u "s/^/$3: /"; }

# Runs a function for all machines. Most of them say the same, so each line is shown once, and the
# steps of bootstrap.sh are left out.
once() {
  local line said seen=$'\n'
  on_all label "$1" 2>&1 | while IFS= read -r line; do
    said=${line#*: }
    [[ $said =~ ^(==|DONE:|FAILED:)\  || $seen = *$'\n'"$said"$'\n'* ]] && continue
    seen+=$said$'\n'
    [[ ! $line =~ (.*)"$home"/hosts\.(wanted|next)(.*) ]] ||
      line=${BASH_REMATCH[1]}$hosts${BASH_REMATCH[3]}
    echo "$line" >&2
  done
}

# For a plan, only the machines that have the marketplace are asked. New ones stay as they are.
check_if_known() {
  if login=$1 awk '$1 == "machine" { is_it = $3 == ENVIRON["login"] }
    is_it && ($1 == "placed" || $1 == "up") { found = 1 } END { exit !found }' <<<"$findings"; then
    check "$@"
  fi
}

case "$*" in
  '' | plan) ;;
  stop) on_all label stop; exit ;;
  *) fail "deploy.sh does not know \"$*\". See deploy.sh --help." ;;
esac

project=$(git -C "$(dirname "$0")" rev-parse --show-toplevel)
commit=$(git -C "$project" rev-parse --short=12 HEAD)
bootstrap="$with_settings $home/versions/$commit/deploy/cloudlab/bootstrap.sh"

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

step "Building commit $commit, and checking $hosts"
git -C "$project" diff --quiet HEAD || echo "Your changes that are not committed are left out."
refusal="Nothing was deployed: all machines keep their settings and their version."
once "check${1:+_if_known}" || fail "$refusal"

plan=
if is_changed; then show_plan; elif [ "$*" = plan ]; then echo "No process changes its place."; fi
[ "$*" != plan ] || exit 0
confirm_plan

step "Installing commit $commit"
once install || fail "$refusal"
once join
remember_machines
[ -z "$plan" ] || follow_plan
roll
[ -z "$plan" ] || finish_plan

# Servers would wait in vain for replicas that cannot start.
step "Waiting until all processes are ready"
replicas=' (customers|products[2-8]?)-'
on_some "$(grep -E "$replicas" <<<"$machines")" label start
on_some "$(grep -Ev "$replicas" <<<"$machines")" label start
on_all label remove_old_versions
echo "The marketplace is ready. To use it: ssh -t $client $home/agora buyer"
