services:
  migrate:
    image: node:26
    command: [mkdir, -p, /data/store]
    volumes: [data:/data]
  db:
    image: node:26
    command: [node, /example-node.mjs, '0.0.0.0:8080', /data/store]
    volumes: [data:/data, ./example-node.mjs:/example-node.mjs:ro]
    healthcheck:
      test: [CMD, node, -e, "net.connect(8080, process.exit)"]
    depends_on:
      migrate: { condition: service_completed_successfully }
  app:
    image: node:26
    command: [node, /example-node.mjs, '0.0.0.0:8080', /tmp, 'db:8080']
    volumes: [./example-node.mjs:/example-node.mjs:ro]
    expose: [8080]
    deploy: { replicas: 2 }
    depends_on:
      db: { condition: service_healthy }
volumes:
  data:
