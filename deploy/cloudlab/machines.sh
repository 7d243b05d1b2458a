# Sourced by the scripts that work on all machines of a hosts file: finds them, and runs commands
# there by ssh.
#
#   AGORA_HOME   what bootstrap.sh calls AGORA_HOME on the machines     /var/lib/agora
#
# shellcheck shell=bash
set -euo pipefail

fail() { echo "$*" >&2 && exit 1; }

# The comment at the top of a script is its help.
if [ $# = 0 ] || [[ " $* " = *" --help "* ]]; then
  sed -n '2,/^[^#]/{/^#/!d;/^# shellcheck/d;s/^# \?//;p}' "$0"
  exit $(($# == 0 ? 2 : 0))
fi
hosts=$1
shift
[ -r "$hosts" ] || fail "There is no $hosts. Copy $(dirname "$0")/hosts.example, and put your machines into it."
export home=${AGORA_HOME:-/var/lib/agora}

# From a hosts file, one line for each process: its address, its name and its login. Fails if a line
# is wrong, and never repeats it: it may have a password. hosts-file.ts must find the same machines.
read_processes() {
  # Without its zero bytes, UTF-16 is ASCII as far as addresses go.
  LC_ALL=C tr -d '\000' | LC_ALL=C sed $'s/\r$//' | LC_ALL=C tr '\r' '\n' | file=$hosts LC_ALL=C awk '
    function refuse(why) { print ENVIRON["file"] ", line " NR ": " why >"/dev/stderr"; failed = 1 }
    function is_process(word) {
      return word ~ /^((customers|products[2-8]?|seller|buyer)-[0-9][0-9]?|(admin|order)-portal-[0-9]|payment|client)$/
    }
    # Byte order marks, spaces that do not break, and comments.
    { sub(/^(\357\273\277|\377\376|\376\377)/, ""); gsub(/\302?\240/, " "); sub(/(^|[ \t])#.*/, "") }
    NF == 0 || /^[ \t]*(export[ \t]+)?[A-Za-z_][A-Za-z0-9_]*[ \t]*=/ { next }
    $1 !~ /^([A-Za-z0-9_][-A-Za-z0-9_.]*|\[[0-9A-Fa-f:.]+\])$/ || !is_process($2) {
      refuse("expected ADDRESS PROCESS or NAME=value, as in hosts.example.")
      next
    }
    NF > 3 || (is_process($3) && $3 != $2) { refuse("only a login may follow the process."); next }
    { process = $2; if (process ~ /-0[0-9]$/) sub(/-0/, "-", process) }
    process != "client" && process in line { refuse("line " line[process] " has the same process."); next }
    !($1 in login) { login[$1] = $1; gsub(/[][]/, "", login[$1]) }
    NF > 2 { login[$1] = $3 }
    { line[process] = NR; address[++count] = $1; name[count] = process }
    END { for (i = 1; i <= count; i++) print address[i], name[i], login[address[i]]; exit failed }
  '
}

# The same, one line for each machine: its login, and its processes.
read_machines() {
  read_processes | awk '
    !($1 in line) { order[++count] = $1; line[$1] = $3 }
    { line[$1] = line[$1] " " $2 }
    END { for (i = 1; i <= count; i++) print line[order[i]] }
  '
}
[ "$(head -c 1048577 "$hosts" | wc -c)" -le 1048576 ] || fail "$hosts is larger than the limit of 1 MiB."
machines=$(read_machines <"$hosts")
[ -n "$machines" ] || fail "$hosts names no machines."

# The machine from which people use the marketplace, or else the last one.
client=$(grep -E ' client( |$)' <<<"$machines" || tail -n 1 <<<"$machines")
client=${client%% *}

# Runs a command on a machine: on LOGIN COMMAND. Fails within a minute if the machine dies.
on() {
  ssh -o BatchMode=yes -o ConnectTimeout=10 -o ServerAliveInterval=15 \
    -o StrictHostKeyChecking=accept-new "$1" "$2"
}

# Runs a command in $home, as the user who owns it: as_owner LOGIN COMMAND
as_owner() { on "$1" "sudo -n -u \$(stat -c %U $home) sh -c 'cd $home && $2'"; }

# The same as the user who owns the data. With systemd, that is the user of the services.
as_data_owner() { on "$1" "sudo -n -u \$(stat -L -c %U $home/data) sh -c 'cd $home && $2'"; }

# The same as root, who can read the files of both.
as_root() { on "$1" "sudo -n sh -c 'cd $home && $2'"; }

# Runs a command of these scripts for all machines at the same time. It gets the login and the
# processes of the machine as further arguments. Fails if it fails for any, and names those.
on_all() {
  local login processes pids=() names=() n failed=
  while read -r login processes; do
    "$@" "$login" "$processes" </dev/null &
    pids+=($!)
    names+=("$processes ($login)")
  done <<<"$machines"
  for n in "${!pids[@]}"; do wait "${pids[n]}" || failed+=", ${names[n]}"; done
  [ -z "$failed" ] || { echo "It failed on ${failed#, }. The lines above say why." >&2 && return 1; }
}

# The same for some lines of $machines, if there are any: on_some LINES COMMAND
on_some() {
  local machines=$1
  shift
  [ -z "$machines" ] || on_all "$@"
}
