# Sourced by bootstrap.sh: starts and stops the groups of this machine, with or without systemd.
#
# shellcheck shell=bash disable=SC2154

# Those that were started here. Servers come before the replicas that they call.
known_groups() {
  local group
  for group in partners buyers sellers payment products customers; do
    [ ! -e "$home/started/$group" ] || echo "$group"
  done
}

# The lines of a unit that leave a service nothing but the network, its data and its home folder.
# None of them may mount /proc anew, as ProtectKernelTunables does: in a container, a service would
# then see another boot id than the commands, and they would not recognise its processes.
confinement() {
  echo "User=$service_user
NoNewPrivileges=yes
CapabilityBoundingSet=
ProtectSystem=strict
ProtectHome=read-only
$({ echo "$service_home" && data_folders; } | sed 's/%/%%/g; s/.*/ReadWritePaths="-&"/')
PrivateTmp=yes
PrivateDevices=yes
ProtectClock=yes
ProtectHostname=yes
ProtectKernelModules=yes
LockPersonality=yes
RestrictNamespaces=yes
RestrictRealtime=yes
RestrictSUIDSGID=yes
# Netlink tells the addresses of the machine.
RestrictAddressFamilies=AF_UNIX AF_INET AF_INET6 AF_NETLINK
SystemCallArchitectures=native
SystemCallFilter=@system-service
SystemCallErrorNumber=EPERM"
}

# Installs a unit, unless it is there already: install_unit PATH TEXT
install_unit() {
  [ "$(cat "$1" 2>/dev/null)" != "$2" ] || return 0
  write "$home/unit" "$2"
  as_root install -m 644 "$home/unit" "$1"
  as_root sync "$1"
  rm "$home/unit"
  as_root systemctl daemon-reload
}

install_service() {
  install_unit /etc/systemd/system/agora@.service "[Unit]
Description=Agora: %i
Wants=network-online.target
After=network-online.target
$({ echo "$home" && data_folders; } | sed 's/%/%%/g; s/.*/RequiresMountsFor="&"/')
# The disk and the addresses of a machine may come late.
StartLimitIntervalSec=0

[Service]
ExecStart=$home/agora start-server-group %i
StandardOutput=append:$home/%i.log
StandardError=inherit
# Not after ./agora down, which may be deleting the data.
Restart=on-failure
RestartSec=2
# The command stops its processes in order.
KillMode=mixed
# If the kernel kills a process for its memory, the others go on, and the command restarts it.
OOMPolicy=continue
LimitNOFILE=65536
$(confinement)

[Install]
WantedBy=multi-user.target"
}

# Fails unless a confined service can run here, and can read all that this hosts file names.
try_confined() {
  install_unit /run/systemd/system/agora-trial.service "[Service]
Type=oneshot
Environment=DATA_DIR=$service_home
ExecStart=$(command -v node) $project/dist/deploy/cloudlab/main.js environment $1
StandardOutput=null
StandardError=append:$home/trial.log
$(confinement)"
  : >"$home/trial.log"
  as_root systemctl reset-failed agora-trial 2>/dev/null || true
  as_root systemctl start agora-trial 2>/dev/null && return
  as_root systemctl reset-failed agora-trial
  cat "$home/trial.log" >&2
  fail "A service would not start: the user $service_user must be able to read Node.js, the\
 project and the files of the settings, by absolute paths outside /tmp. See journalctl -u\
 agora-trial."
}

# Makes the groups that start from now on run confined. Those that run as another user stop for
# that.
confine() {
  local group
  if ! is_handed_over; then
    admit_user "$hosts"
    try_confined "$hosts"
    for group in $(known_groups); do stop "$group"; done
    hand_over_data
  fi
  install_service
}

start() {
  : >"$home/$1.log"
  if has_systemd; then
    as_root systemctl enable --quiet --now "agora@$1"
  else
    setsid "$home/agora" start-server-group "$1" >>"$home/$1.log" 2>&1 </dev/null 9>&- &
    identify $! >"$home/$1.pid"
  fi
}

stop() {
  local name
  if has_systemd; then
    as_root systemctl disable --quiet --now "agora@$1"
  elif is_running "$1"; then
    kill "$(cut -d ' ' -f 1 "$home/$1.pid")"
    while is_running "$1"; do sleep 0.2; done
  fi
  [ -e "$home/started/$1" ] || return 0
  sed -n 's/^retired //p' "$home/started/$1" |
    while read -r name; do as_data_owner rm -f "$DATA_DIR/drills/$name"; done
  rm -f "$home/started/$1"
}

is_running() {
  local process
  if has_systemd; then
    systemctl --quiet is-active "agora@$1"
  else
    process=$(cat "$home/$1.pid" 2>/dev/null) || return 1
    [ "$(identify "${process% *}")" = "$process" ]
  fi
}

# The id of a process and when it started, because the system reuses ids. Nothing if it has ended.
identify() {
  sed 's/.*) //' "/proc/$1/stat" 2>/dev/null | awk -v id="$1" '$1 != "Z" { print id, $20 }'
}
