# Awkward names, and the keys for mounts and name resolution. `constructor` logs what it sees at each start.
name: keys
x-base: &base
  image: ${BASE:?}
  entrypoint: [sh, -ec]
services:
  controller:
    <<: *base
    command: ['echo appended >>/note; exec node /server.mjs db 0.0.0.0:5000 /var/db']
    volumes: [real:/var/db, ./conf/greeting:/note, ./server.mjs:/server.mjs:ro]
    healthcheck: { test: grep -q appended /note }
    networks: { default: { ipv4_address: 10.213.1.9, aliases: [store.corp.test, db] } }
  elsewhere:
    <<: *base
    command: ['exec sleep 1d']
    networks: { other: { aliases: [db] } }
  constructor:
    <<: *base
    command:
      - |
        address() { getent ahostsv4 $$1 | cut -d' ' -f1 | sort -u; }
        for name in store pinned db keys-controller-1; do [ "$$(address $$name)" = "$$(address controller)" ]; done
        [ -z "$$(address elsewhere)" ]
        echo sees: $$(cat /note) / $$(ls /run /scratch) / $$(stat -c %a /scratch) $$(wc -w </run/secrets/key) $$(address me)
        touch /run/pid /scratch/file
        exec node /server.mjs app 0.0.0.0:8080 controller:5000
    tmpfs: [/run, /var/tmp]
    secrets: [key]
    volumes:
      - ./conf/greeting:/note:ro
      - ./server.mjs:/server.mjs:ro
      - { type: tmpfs, target: /scratch, tmpfs: { mode: 0o750 } }
    extra_hosts: ['me:127.0.0.7', 'pinned:10.213.1.9']
    dns_search: corp.test
    depends_on: { controller: { condition: service_healthy } }
secrets: { key: { file: ./conf/greeting } }
volumes: { real: { external: true } }
networks:
  other: {}
  default: { ipam: { config: [{ subnet: 10.213.1.0/24 }] } }
