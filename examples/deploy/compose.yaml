# Put clusters.json and .env next to this file. In .env, set API_TOKEN, SECRET_KEY and
# POSTGRES_PASSWORD (generate each with openssl rand -hex 32). Then run this command in the checkout:
#   docker compose -f examples/deploy/compose.yaml up --build --detach
name: template-hub
services:
  hub:
    # To use the image of "npm run package" instead, load it with "docker load"
    # and replace "build" with "image: template-hub:<version>".
    platform: linux/amd64
    build:
      context: ../..
      dockerfile: examples/deploy/Dockerfile
    environment:
      API_TOKEN: ${API_TOKEN:?generate a value with openssl rand -hex 32 and set it in .env}
      SECRET_KEY: ${SECRET_KEY:?generate a value with openssl rand -hex 32 and set it in .env}
      DATABASE_URL: postgresql://hub:${POSTGRES_PASSWORD:?generate a value with openssl rand -hex 32 and set it in .env}@database:5432/hub
      CLUSTERS_FILE: /run/secrets/clusters.json
    secrets:
      - clusters.json
    ports:
      - 127.0.0.1:8080:8080
    depends_on:
      database:
        condition: service_healthy
    read_only: true
    tmpfs:
      - /tmp
    cap_drop:
      - ALL
    security_opt:
      - no-new-privileges:true
    # The server shuts down within 10 s.
    stop_grace_period: 15s
    restart: unless-stopped
  database:
    image: postgres:18
    environment:
      POSTGRES_USER: hub
      POSTGRES_DB: hub
      POSTGRES_PASSWORD: ${POSTGRES_PASSWORD:?generate a value with openssl rand -hex 32 and set it in .env}
    volumes:
      - database:/var/lib/postgresql
    healthcheck:
      test: [CMD-SHELL, pg_isready --username=hub --dbname=hub]
      interval: 5s
      timeout: 5s
      retries: 12
    restart: unless-stopped
# This host file must be readable by the container's user (UID 1000).
secrets:
  clusters.json:
    file: ./clusters.json
volumes:
  database:
