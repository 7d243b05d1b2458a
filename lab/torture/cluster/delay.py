"""Delays the packets that arrive at a port of a bridge. Usage: delay.py PORT BRIDGE MIN_MS MAX_MS

The kernel's own way is `tc qdisc add ... netem`, which many kernels lack. Here, a rule of nftables
drops the packets at the port, and this program sends copies later. Each packet waits for a random
time, so packets can overtake each other.
"""

import heapq
import random
import select
import socket
import sys
import time

# From linux/if_packet.h and linux/if_ether.h.
SOL_PACKET = 263
PACKET_VNET_HDR = 15
ETH_P_IP = 0x0800
ETH_P_ALL = 0x0003


def packet_socket(device, protocol):
    opened = socket.socket(socket.AF_PACKET, socket.SOCK_RAW, 0)
    # Checksums and segments are left to the network card, so a copy must keep these notes, too.
    opened.setsockopt(SOL_PACKET, PACKET_VNET_HDR, 1)
    opened.bind((device, protocol))
    return opened


port, bridge = sys.argv[1:3]
min_s, max_s = (float(ms) / 1000 for ms in sys.argv[3:5])
arriving = packet_socket(port, ETH_P_ALL)
leaving = packet_socket(bridge, 0)
print("ready", flush=True)

waiting = []
count = 0
while True:
    pause = max(0, waiting[0][0] - time.monotonic()) if waiting else None
    if select.select([arriving], [], [], pause)[0]:
        packet, (_, protocol, direction, *_) = arriving.recvfrom(1 << 17)
        if protocol == ETH_P_IP and direction != socket.PACKET_OUTGOING:
            count += 1
            due = time.monotonic() + random.uniform(min_s, max_s)
            heapq.heappush(waiting, (due, count, packet))
    while waiting and waiting[0][0] <= time.monotonic():
        leaving.send(heapq.heappop(waiting)[2])
