# Builds the same files as the image of "npm run package". In a checkout:
#   docker build --platform linux/amd64 -t template-hub -f examples/deploy/Dockerfile .
FROM node:26-bookworm-slim AS build
# The bundled Node.js loads this library, which the image takes from this stage.
RUN apt-get update && apt-get install --yes --no-install-recommends libatomic1
WORKDIR /build
COPY package.json package-lock.json .npmrc ./
RUN npm ci --ignore-scripts
COPY . .
RUN npm run package -- --image-root /image && mkdir /empty

FROM scratch
COPY --from=build /image /
# The only directory that must be writable; the rest of the file system may be read-only.
COPY --from=build --chown=1000:1000 /empty /data
VOLUME /data
WORKDIR /data
# For large installations, raise the heap limit (MiB): docker run -e NODE_OPTIONS=--max-old-space-size=2048
ENV NODE_ENV=production \
    PATH=/usr/bin:/usr/lib/template-hub/node/bin \
    HOST=0.0.0.0 \
    PORT=8080 \
    DATABASE_URL=file:/data/template-hub.db \
    CLUSTERS_FILE=/config/clusters.json \
    LOG_FORMAT=json
USER 1000:1000
EXPOSE 8080
HEALTHCHECK --interval=30s --timeout=5s --start-period=30s \
  CMD ["node", "-e", "fetch('http://127.0.0.1:8080/livez').then((response) => process.exit(response.ok ? 0 : 1), () => process.exit(1))"]
ENTRYPOINT ["template-hub"]
CMD ["serve"]
