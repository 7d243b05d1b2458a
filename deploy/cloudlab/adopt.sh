#!/usr/bin/env bash
# Prepares a marketplace that runs with ./agora up to become the first machine of a hosts file.
# It goes on running, until deploy.sh restarts it.
#
#   adopt.sh HOSTS FOLDER
#
# FOLDER is that of its .env, or else where it was started, on the first machine of HOSTS. Its data
# stays there, and /var/lib/agora/data becomes a link to it. Its settings are added to HOSTS.
# shellcheck source-path=SCRIPTDIR
. "$(dirname "$0")/machines.sh"

[ $# = 1 ] || fail "Which folder? See adopt.sh --help."
first=${machines%% *}
folder=$(printf %q "$1")
# Whether a line sets a variable, whose name is then in $name.
assignment='^[[:space:]]*(export[[:space:]]+)?([A-Za-z_][A-Za-z0-9_]*)[[:space:]]*='
is_setting() { [[ $1 =~ $assignment ]] && name=${BASH_REMATCH[2]}; }

settings=$(on "$first" "cd $folder && { [ ! -e .env ] || sudo -n cat .env; }") ||
  fail "$1 cannot be read on $first. The machine that has it must be the first in $hosts."
# Without a byte order mark. In .env, each # outside of quotes begins a comment, but in a hosts file
# only one after a space.
settings=$(tr -d '\r' <<<"$settings" |
  LC_ALL=C sed -E $'1s/^\357\273\277//; s/^([^=#]*=([ \t]*[^ \t"\'`#][^#]*)?)#.*/\\1/')
data=$(sed -En "s/^ *(export +)?DATA_DIR *= *[\"']?([^\"'#]*[^\"'# ]).*/\2/p" <<<"$settings" | tail -n 1)
data=${data:-.agora}
data=$(on "$first" "cd $folder && realpath -e $(printf %q "$data" | sed 's/^\\~/~/')") ||
  fail "There is no data in $1 on $first. If it is elsewhere, set DATA_DIR in the .env there."
data=$(printf %q "$data")

on "$first" "sudo -n sh -e" <<END
[ -e $data/cluster.json ] || { echo "./agora up has not run in "$data. >&2; exit 1; }
[ ! -e $home/data ] || [ $home/data -ef $data ] || { echo "$home/data has another marketplace." >&2; exit 1; }
[ \$(stat -c %u $data) != 0 ] || [ \${SUDO_UID:-0} = 0 ] ||
  { echo "The data belongs to root, so log in as root: root@$first" >&2; exit 1; }
mkdir -p $home
chown --reference=$data $home
[ -e $home/data ] || { ln -s $data $home/data && chown -h --reference=$data $home/data; }
END

chmod go= "$hosts"
[ -z "$(tail -c 1 "$hosts")" ] || echo >>"$hosts"
made='DATA_DIR|PAYMENT_URL|PRODUCT_GROUPS|(CUSTOMER|PRODUCT)_DBS(_.)?|(SELLER|BUYER)_SERVERS|(ADMIN|ORDER)_PORTALS'
own=$(cat "$hosts")
while IFS= read -r line; do
  is_setting "$line" || continue
  if [[ $name =~ ^($made)$ ]]; then
    [ "$name" = DATA_DIR ] || echo "Left out $name: the lines of $hosts decide."
  elif grep -Eq "^ *(export +)?$name *=" <<<"$own"; then
    echo "$hosts keeps its own $name."
  else
    echo "$line" >>"$hosts"
    echo "Added $name to $hosts."
  fi
done <<<"$settings"
# The lines by which an older .env shows this do not fit several machines.
if ! grep -Eq '^ *(export +)?PUBLIC *=' "$hosts" && on "$first" "sudo -n test -e $data/public.json"; then
  echo PUBLIC=yes >>"$hosts"
  echo "Added PUBLIC to $hosts."
fi
echo "Check the settings in $hosts, and add those that it got from its environment."
echo "Files that they name must be on all machines. Then run deploy.sh."
