# Sourced by bootstrap.sh: the user who runs the services under systemd. It cannot use sudo, and
# owns the data, but none of the programs and settings, which somebody with sudo runs and reads.
#
# shellcheck shell=bash disable=SC2154

service_user=agora-service
service_home=$home/service

# Whether the data belongs to that user. Otherwise it belongs to the one who runs this script.
is_handed_over() { [ "$(stat -L -c %U "$DATA_DIR" 2>/dev/null)" = "$service_user" ]; }

as_service() {
  as_root setpriv --reuid "$service_user" --regid "$service_user" --init-groups --reset-env \
    env DATA_DIR="$DATA_DIR" PATH="$PATH" "$@"
}

as_data_owner() { if is_handed_over; then as_service "$@"; else "$@"; fi; }

create_user() {
  id "$service_user" >/dev/null 2>&1 ||
    as_root useradd --system --user-group --home-dir "$service_home" --shell /usr/sbin/nologin \
      "$service_user"
  [ -d "$service_home" ] ||
    as_root install -d -m 700 -o "$service_user" -g "$service_user" "$service_home"
}

# Lets the user read a file of ours, once there is such a user.
share() {
  has_systemd && id "$service_user" >/dev/null 2>&1 || return 0
  as_root chgrp "$service_user" "$1"
  as_root chmod g=r "$1"
}

# Adds the user to the access list of a path: grant PATH r|x. This needs no package besides systemd.
# If it fails, try_confined says what cannot be read.
grant() {
  as_service test "-$2" "$1" && return
  echo "Letting $service_user $([ "$2" = x ] && echo pass through || echo read) $1"
  as_root systemd-tmpfiles --create - <<<"a+ \"$(readlink -f "$1")\" - - - - u:$service_user:$2" ||
    true
}

grant_way_to() {
  local above
  above=$(dirname "$1")
  as_service test -x "$above" || { grant_way_to "$above" && grant "$above" x; }
}

# Lets the user read the files that a hosts file names, such as TLS_KEY, if we can read them.
grant_files_of() {
  local files file
  files=$(main files "$1")
  while read -r file; do
    if [ ! -f "$file" ] || [ ! -r "$file" ] || as_service test -r "$file"; then continue; fi
    grant_way_to "$file"
    grant_way_to "$(readlink -f "$file")"
    grant "$file" r
  done <<<"$files"
}

# The folders with data, one in each line. A replica, or its database, may be a link to another
# disk.
data_folders() {
  local data
  data=$(readlink -f "$DATA_DIR")
  echo "$data"
  [ -d "$data" ] || return 0
  (cd / && as_root find -L "$data" -maxdepth 2 -type d -regextype posix-extended \
    -regex '.*/((customers|products[2-8]?)-[0-9]+(/postgres)?|payment|logs|open-logs)' \
    -exec readlink -f {} +) |
    data=$data/ awk 'index($0, ENVIRON["data"]) != 1' | LC_ALL=C sort |
    awk 'above == "" || index($0, above) != 1 { print; above = $0 "/" }'
}

# Gives the user all that it needs besides the data, for this hosts file. What runs is not
# disturbed.
admit_user() {
  local folder
  create_user
  share "$1"
  if ! is_handed_over; then
    [ ! -e "$DATA_DIR/.ssh" ] ||
      fail "$DATA_DIR is a home folder, which $service_user cannot get. Give the data its own."
    while read -r folder; do grant_way_to "$folder"; done < <(data_folders)
  fi
  grant_way_to "$home/agora"
  grant_way_to "$project/agora"
  grant_way_to "$(readlink -f "$(command -v node)")"
  grant_files_of "$1"
}

# Nothing may run meanwhile. If this is interrupted, the note makes the next run finish it.
hand_over_data() {
  local folder
  write "$home/handing-over" ''
  echo "Giving the data to the user $service_user"
  while read -r folder; do
    as_root chown -R -h "$service_user:" "$folder"
    as_root sync -f "$folder"
  done < <(data_folders)
  share "$home/environment"
  rm -f "$home/agora@.service" "$home/handing-over"
}
