#!/usr/bin/env bash
# Installs Agora on this machine and starts its part of a marketplace. It changes only what has to
# change, so it can run at any time: CloudLab runs it at every boot, deploy.sh on machines that are
# reached by ssh.
#
#   bootstrap.sh                        does all steps: node project environment services ready
#   bootstrap.sh environment services   does only these
#   bootstrap.sh services:buyers        does it for one group
#   bootstrap.sh stop                   stops what runs here; the data stays
#
# It runs as any user who may use sudo without a password. The project is the folder that this file
# is in. Under systemd, the services run confined, as the user agora-service. What can be set:
#
#   AGORA_HOME         folder for everything that is made here         /var/lib/agora
#   AGORA_HOSTS        the hosts file (see hosts.example)              $AGORA_HOME/hosts
#                      CloudLab's manifest makes it if there is none
#   AGORA_NODE         folder of an installed Node.js, such as /usr    downloads its own
#   AGORA_NODE_MIRROR  where to download Node.js, also file:///…       https://nodejs.org/dist
#   AGORA_SYSTEMD      no: starts the processes without systemd        yes, if systemd runs
#
# It leaves in $AGORA_HOME:
#
#   state              READY when everything runs; before that RUNNING: step, or DONE: step if that
#                      was the last one that was asked for; or FAILED: step: why
#   bootstrap.log      what it did
#   project            a link to the project
#   agora              ./agora with the settings of this machine, for everybody who may use sudo
#   environment        these settings, the same on all machines
#   hosts.now          where the processes are while deploy.sh moves them, and after this machine
#                      has left. It counts instead of their lines in the hosts file.
#   hosts.next         the hosts file that deploy.sh applies in the turn of this machine
#   data/              DATA_DIR. Without CloudLab, put the secret into data/cluster-secret first.
#   accepted           a public marketplace has had its data directory on this machine
#   service/           the home folder of agora-service
#   GROUP.log          what ./agora start-server-group GROUP says
# shellcheck source-path=SCRIPTDIR
set -euo pipefail
# The services must be able to read the programs, and must not be able to change them.
umask 022

project=$(readlink -f "$(dirname "$(readlink -f "$0")")/../..")
home=$(readlink -m "${AGORA_HOME:-/var/lib/agora}")
hosts=$(readlink -m "${AGORA_HOSTS:-$home/hosts}")
checksums=$project/deploy/cloudlab/node.sha256
secret=$home/data/cluster-secret
ledger=$home/data/payment/ledger.jsonl
export DATA_DIR=$home/data PATH=$home/node/bin:$PATH

fail() { echo "$*" >&2 && exit 1; }
has() { command -v "$1" >/dev/null; }
has_systemd() { [ -d /run/systemd/system ] && [ "${AGORA_SYSTEMD:-yes}" != no ]; }
as_root() { if [ "$(id -u)" = 0 ]; then "$@"; else sudo -n "$@"; fi; }
main() { node "$project/dist/deploy/cloudlab/main.js" "$@"; }
ask() { as_data_owner node "$project/dist/deploy/cloudlab/main.js" "$@"; }
has_data() { as_data_owner test -e "$1"; }

# shellcheck source=machine/user.sh
. "$project/deploy/cloudlab/machine/user.sh"
# shellcheck source=machine/services.sh
. "$project/deploy/cloudlab/machine/services.sh"
# shellcheck source=machine/deploy-steps.sh
. "$project/deploy/cloudlab/machine/deploy-steps.sh"

# Writes a text to a file that only this user can read: write FILE TEXT [COMMAND]. The command can
# let others in. Nobody ever sees half of the file.
write() {
  rm -f "$1.new"
  (umask 077 && printf '%s\n' "$2" >"$1.new")
  ${3:-true} "$1.new"
  # Otherwise a power cut could leave an empty file, even of the secret.
  sync "$1.new"
  mv "$1.new" "$1"
}

# Asks CloudLab for something. It may not answer yet while a machine boots.
geni() {
  local answer
  for _ in {1..30}; do
    answer=$(geni-get "$1") && [ -n "$answer" ] && echo "$answer" && return
    sleep 2
  done
  fail "CloudLab does not answer: geni-get $1"
}

# Installs Node.js in the version of node.sha256. With node:next, only the following steps use it.
step_node() {
  local machine archive name work link=$home/node${1:+.$1}
  PATH=$link/bin:$PATH
  if [ -n "${AGORA_NODE:-}" ]; then
    [ -x "$AGORA_NODE/bin/node" ] || fail "AGORA_NODE: there is no $AGORA_NODE/bin/node."
    ln -sfn "$AGORA_NODE" "$link"
    return
  fi
  machine=$(uname -m | sed 's/x86_64/x64/; s/aarch64/arm64/')
  archive=$(grep -o "node-v.*-linux-$machine.tar.xz" "$checksums") ||
    fail "There is no Node.js for $machine in $checksums. Install one, and set AGORA_NODE."
  name=${archive%.tar.xz}
  if [ ! -d "$home/$name" ]; then
    { has curl && has xz && compgen -G '/usr/lib*/*/libatomic.so.1' >/dev/null; } ||
      as_root sh -c 'apt-get update -qq && apt-get install -y -qq curl xz-utils libatomic1'
    echo "Downloading $name"
    work=$(mktemp -d "$home/download.XXXXXX")
    curl -fsSL --retry 5 --retry-connrefused -o "$work/$archive" \
      "${AGORA_NODE_MIRROR:-https://nodejs.org/dist}/$(cut -d - -f 2 <<<"$name")/$archive"
    (cd "$work" && grep "$archive" "$checksums" | sha256sum -c --quiet) ||
      fail "$archive is not the file that $checksums expects."
    tar -xJf "$work/$archive" -C "$work"
    mv "$work/$name" "$home/"
    rm -r "$work"
  fi
  ln -sfn "$name" "$link"
}

# Installs the packages of the project and builds it.
step_build() {
  # CloudLab's clone may belong to root. An installed package has nothing to build.
  [ -w "$project" ] || [ -e "$project/dist/.packed" ] || as_root chown -R "$(id -u):$(id -g)" "$project"
  # The user of a boot service may have no home folder.
  [ -w "${HOME:-}" ] || export npm_config_cache=$home/.npm
  node "$project/scripts/prepare.mjs"
}

step_project() {
  step_build
  # The compiled code of another version would only take room.
  [ "$project" -ef "$home/project" ] || ! is_handed_over ||
    as_service rm -rf "$service_home/compiled"
  ln -sfn "$project" "$home/project"
}

# Makes the settings, the same on all machines, and the secret.
step_environment() {
  local text
  if [ ! -s "$hosts" ]; then
    has geni-get || fail "There is no $hosts. See deploy/cloudlab/hosts.example."
    text=$(geni manifest)
    write "$home/manifest.xml" "$text"
    text=$(main hosts "$home/manifest.xml")
    write "$hosts" "$text" share
  fi
  text=$(ask environment "$hosts" "$home/environment")
  write "$home/environment" "$text" share
  mkdir -p "$DATA_DIR"
  if ! as_data_owner test -s "$secret"; then
    has geni-get || fail "There is no $secret. All machines need the same: openssl rand -base64 32"
    # All machines of an experiment get the same private key, and no other experiment does.
    text=$(geni key)
    # shellcheck disable=SC2016
    sha256sum <<<"$text" | cut -d ' ' -f 1 | as_data_owner sh -c \
      'umask 077 && cat >"$0.new" && sync "$0.new" && mv "$0.new" "$0"' "$secret"
  fi
  write "$home/agora" "#!/bin/sh
# Runs ./agora with the settings of this machine, as the user who owns the data. Commands that use
# files or logins of the operator run as the operator.
unset as_operator
if [ \"\$(stat -L -c %U '$DATA_DIR' 2>/dev/null)\" = $service_user ]; then
  case \$(id -un):\${1:-} in
    $service_user:*) export NODE_COMPILE_CACHE='$service_home/compiled' ;;
    *:backup | *:backup-key | *:restore | *:balances | *:payouts | *:operators) as_operator=yes ;;
    *:screening | *:settings) as_operator=yes ;;
    *:buyer | *:seller | *:till | *:portal | *:start-clients) as_operator=yes ;;
    root:*) exec /sbin/runuser -u $service_user -- '$home/agora' \"\$@\" ;;
    *) exec sudo -E -H -u $service_user '$home/agora' \"\$@\" ;;
  esac
fi
[ -r '$home/environment' ] || exec sudo -H -u '$(id -un)' '$home/agora' \"\$@\"
set -a
. '$home/environment'
DATA_DIR='$DATA_DIR'
PATH='$home/node/bin':\$PATH
set -- '$home/project/agora' \"\$@\"
[ -z \"\${as_operator:-}\" ] || set -- '$home/project/deploy/cloudlab/machine/as-operator.sh' $service_user \"\$@\"
exec \"\$@\"" 'chmod 755'
}

# Starts the groups of this machine, or only one. Restarts those that run with something older.
step_services() {
  local groups accepted programs version group digest started=()
  groups=$(ask groups "$hosts")
  programs=$({
    readlink -f "$home/node"
    stat -c %Y "$project/dist/.built"
    as_data_owner cat "$secret"
  } | sha256sum)
  mkdir -p "$home/started"
  # Only once for each machine. Later, an empty data directory is a disk that is not mounted.
  if [ ! -s "$home/accepted" ]; then
    accepted=$(ask accept "$hosts")
    [ -z "$accepted" ] || write "$home/accepted" "$accepted"
  fi
  # All groups must stop before their user can change, so that is not done for the sake of one.
  if has_systemd && { [ -z "$1" ] || is_handed_over || ! runs_something; }; then confine; fi
  for group in $(known_groups); do
    if [ "${1:-$group}" = "$group" ] && ! grep -q "^$group " <<<"$groups"; then stop "$group"; fi
  done
  while read -r -u 3 group digest; do
    if [ -z "$group" ] || [ "${1:-$group}" != "$group" ]; then continue; fi
    if [ "$group" = payment ] && has_data "$ledger.leaving" && ! has_data "$ledger"; then
      continue
    fi
    version=$project$'\n'"$programs $digest"
    if is_running "$group" && [ "$(cat "$home/started/$group")" = "$version" ]; then continue; fi
    stop "$group"
    echo "Starting ${group/partners/portals}"
    # Noted first, so that nothing runs of which there is no note.
    write "$home/started/$group" "$version"
    start "$group" 3<&-
    started+=("$group")
  done 3<<<"$groups"
  for group in "${started[@]}"; do
    until grep -q ^Starting "$home/$group.log"; do
      is_running "$group" || fail "${group/partners/portals}: $(tail -n 1 "$home/$group.log")"
      sleep 0.2
    done
  done
}

# Waits until the processes of this machine are ready. Most of them need other machines.
step_ready() { ask ready "$hosts" "$1"; }

# Stops the groups of this machine, also for the next boot. But CloudLab starts them at every boot.
step_stop() {
  local group
  for group in $(known_groups); do stop "$group"; done
}

[ "${1:-}" != --help ] || { sed -n '2,/^set/{/^set/d;/^# shellcheck/d;s/^# \?//;p}' "$0" && exit; }
[ $# -gt 0 ] || set -- node project environment services ready
for step in "$@"; do
  [ "$(type -t "step_${step%%:*}")" = function ] || fail "There is no step $step. See bootstrap.sh --help."
done
# At boot, CloudLab calls what it has cloned, also after deploy.sh has installed another version.
installed=$home/project/deploy/cloudlab/bootstrap.sh
if [ "$project" -ef /local/repository ] && [ -x "$installed" ] && ! [ "$installed" -ef "$0" ]; then
  exec "$installed" "$@"
fi
mkdir -p "$home" 2>/dev/null || as_root mkdir -p "$home"
owner=$(stat -c %U "$home")
if [ "$owner" = root ]; then
  [ -w "$home" ] || as_root chown "$(id -u):$(id -g)" "$home"
elif [ "$owner" != "$(id -un)" ]; then
  # On CloudLab, the machine itself has called it first, as another user.
  mapfile -t settings < <(env | grep ^AGORA_ || true)
  exec sudo -n -H -u "$owner" env "${settings[@]}" "$0" "$@"
fi
cd "$home"
# One at a time: somebody may call it while the machine boots.
exec 9>lock
# What prepares another version says nothing about the one that runs.
state=state
[ "$1" != node:next ] || state=next.state
set +e
(
  set -e
  flock 9
  [ ! -e handing-over ] || hand_over_data
  # Somebody may have replaced it by hand.
  if is_handed_over && [ -e "$hosts" ]; then share "$hosts"; fi
  for step in "$@"; do
    flock 9
    echo "== $(date -u +%FT%TZ) $step"
    echo $$ >"$state.by"
    echo "RUNNING: $step" >"$state"
    IFS=: read -r name word <<<"$step"
    # A wait outlives a deploy.sh that is interrupted, and must not hold up the next one.
    case $name in ready | writable | answers | votes | turn | back) flock -u 9 ;; esac
    "step_$name" "$word"
  done
) 2>&1 | tee -a bootstrap.log
code=${PIPESTATUS[0]}
flock 9
# The state is that of the latest run.
[ "$(cat "$state.by")" = $$ ] || exit $((code != 0))
if [ "$code" != 0 ]; then
  failure="FAILED: $(sed 's/.*: //' "$state"): $(tail -n 1 bootstrap.log)"
  echo "$failure" | tee "$state"
  exit 1
fi
sed -i 's/RUNNING: ready$/READY/; s/RUNNING/DONE/' "$state"
cat "$state"
