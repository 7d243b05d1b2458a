# docker compose up starts the demo. See docs/operating/container.md.
# It needs no shm_size, because the embedded PostgreSQL keeps nothing in /dev/shm.
services:
  agora:
    build: .
    init: true
    # Servers, the payment service and replicas stop in turn, and each turn may take 15 s.
    stop_grace_period: 1m
    volumes:
      - data:/data
    # The pages name each other's ports, so each must be the same outside as inside.
    ports:
      # The seller's desk
      - 127.0.0.1:5000:5000
      - 127.0.0.1:5005:5005
      - 127.0.0.1:5010:5010
      - 127.0.0.1:5015:5015
      # The shop
      - 127.0.0.1:5020:5020
      - 127.0.0.1:5025:5025
      - 127.0.0.1:5030:5030
      - 127.0.0.1:5035:5035
      # The cluster page and the office
      - 127.0.0.1:5091:5091
      - 127.0.0.1:5092:5092

volumes:
  data:
