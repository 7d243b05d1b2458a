#!/usr/bin/env bash
# Measures the marketplace from the machine `client`, and prints the report. It adds items and buys
# those of others, so a public marketplace refuses it.
#
#   run-bench.sh HOSTS [OPTIONS OF ./agora bench] > report.md
#   run-bench.sh HOSTS --clients 10,100 --seconds 30 > report.md
# shellcheck source-path=SCRIPTDIR
. "$(dirname "$0")/machines.sh"

on "$client" "$home/agora bench --data-dir $home/data${*:+$(printf ' %q' "$@")}"
