# The demo in one container. See compose.yaml and docs/operating/container.md.
# The embedded PostgreSQL needs glibc, so Alpine will not do.
FROM node:26-trixie-slim

# A new volume gets the owner of the folder at which it is mounted.
RUN install -d -o node -g node /app /data
USER node
WORKDIR /app
COPY --chown=node:node . .
# Without bundle.mjs, ./agora never tries to install or build again.
RUN node scripts/prepare.mjs \
  && npm prune --omit=dev --no-save --ignore-scripts --no-audit \
  && rm -rf scripts/bundle.mjs ~/.npm

ENV DATA_DIR=/data
VOLUME /data
HEALTHCHECK --start-period=2m CMD ./agora status || exit 1
CMD ["./agora", "up", "--seed", "--listen", "0.0.0.0", "--expose-all"]
