# In a checkout: docker build -t template-hub -f examples/deploy/Dockerfile .
FROM node:24-bookworm-slim AS build
WORKDIR /build
COPY package.json package-lock.json .npmrc ./
RUN npm ci --ignore-scripts
COPY . .
RUN mkdir /package && npm run package -- /package

FROM node:24-bookworm-slim AS install
COPY --from=build /package /package
RUN npm install --global --prefix /opt/template-hub --ignore-scripts --no-audit --no-fund /package/template-hub-*.tgz

FROM node:24-bookworm-slim
COPY --from=install /opt/template-hub /opt/template-hub
# The only directory that must be writable; the rest of the file system may be read-only.
RUN install --directory --owner=node --group=node --mode=0700 /data
VOLUME /data
WORKDIR /data
# For large installations, raise the heap limit (MiB): docker run -e NODE_OPTIONS=--max-old-space-size=2048
ENV NODE_ENV=production \
    PATH=/opt/template-hub/bin:$PATH \
    HOST=0.0.0.0 \
    PORT=8080 \
    DATABASE_URL=file:/data/template-hub.db \
    CLUSTERS_FILE=/config/clusters.json \
    LOG_FORMAT=json
USER node
EXPOSE 8080
HEALTHCHECK --interval=30s --timeout=5s --start-period=30s \
  CMD ["node", "-e", "fetch('http://127.0.0.1:8080/livez').then((response) => process.exit(response.ok ? 0 : 1), () => process.exit(1))"]
ENTRYPOINT ["template-hub"]
CMD ["serve"]
