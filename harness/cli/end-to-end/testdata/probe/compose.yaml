services:
  job:
    image: ${PROBE}
    command: [job]
    volumes: [data:/data, ./conf:/conf:ro]
  peer:
    image: ${PROBE}
    command: [peer]
    hostname: peer-host
    user: 1234:2345
    group_add: ['3456']
    working_dir: /open
    environment: { a.b: c }
    ulimits: { nofile: { soft: 321, hard: 432 }, cpu: 5000 }
    stop_signal: SIGINT
    stop_grace_period: 3s
    healthcheck: { test: [CMD, /probe, check], interval: 1s, retries: 100 }
    tmpfs: ['/scratch:mode=1777']
    volumes: [data:/data, ./conf:/conf:ro, ./drop:/drop]
    networks: { default: { aliases: [pool] } }
  observer:
    image: ${PROBE}
    command: [observer]
    volumes: [data:/data]
    networks: { default: { aliases: [pool] } }
    depends_on:
      job: { condition: service_completed_successfully }
      peer: { condition: service_healthy }
volumes:
  data:
networks:
  default: { internal: true }
