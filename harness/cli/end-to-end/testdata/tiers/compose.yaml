# Uses most of what Compose files ask for. Each service logs what it sees.
x-base: &base
  image: ${BASE:?}
  entrypoint: [sh, -ec]
services:
  setup:
    <<: *base
    command: ['echo made-by-setup >/shared/note; echo changed >/conf/greeting']
    volumes: [shared:/shared, ./conf:/conf]
  seed:
    <<: *base
    command: ['sleep 4']
  db:
    <<: *base
    command: ['sleep 1; touch /tmp/up; exec node /server.mjs db 0.0.0.0:5000 /var/db']
    container_name: the-database
    volumes: [data:/var/db, ./server.mjs:/server.mjs:ro]
    healthcheck: { test: test -e /tmp/up }
    networks: { default: { ipv4_address: 10.213.0.9 } }
  app:
    <<: *base
    command:
      - |
        [ -e /tmp/tried ] || { touch /tmp/tried; echo too early; exit 3; }
        echo "sees: $$(cat /shared/note) $$(cat /conf/greeting) $$(id -u) $$(id -G) $$PWD $$(hostname) $${#DB_PASSWORD}"
        getent hosts the-database | grep -q "^$$DB_ADDRESS "
        exec node /server.mjs app 0.0.0.0:8080 the-database:5000
    deploy: { replicas: 2 }
    restart: on-failure
    user: '1234'
    group_add: ['77']
    working_dir: /work
    hostname: front
    ports: ['127.0.0.1::8080']
    environment: { RETRY: '${RETRY:-0}', DB_PASSWORD: '${DB_PASSWORD:-none}', DB_ADDRESS: 10.213.0.9 }
    volumes: [shared:/shared, ./conf:/conf:ro, ./server.mjs:/server.mjs:ro]
    depends_on:
      db: { condition: service_healthy }
      setup: { condition: service_completed_successfully }
volumes: { shared: {}, data: {} }
networks:
  default: { ipam: { config: [{ subnet: 10.213.0.0/24 }] } }
