# Each service logs its rights whenever it starts.
services:
  # Starts as root and switches to another user, whom it may neither signal nor trace.
  hardened:
    image: ${IMAGE:?}:1
    command:
      - |
        . /report.sh
        # Disk faults need writes.
        while sleep 0.1; do head -c 4096 /dev/zero | tee -a /data/log || :; done >/dev/null 2>&1 &
        exec httpd -f -p 8080 -u 1234:1234
    cap_drop: [ALL]
    cap_add: [SETUID, SETGID, NET_ADMIN]
    read_only: true
    security_opt: ['no-new-privileges:true', 'seccomp:./no-symlinks.json']
    mem_limit: 48m
    memswap_limit: 48m
    pids_limit: 40
    cpus: 0.8
    shm_size: 1m
    tmpfs: [/tmp, '/still:ro']
    volumes: [./conf:/conf:ro, ./conf/report.sh:/report.sh:ro, /data]
    networks: { default: { ipv4_address: 10.213.2.9 } }
  unprivileged:
    image: ${IMAGE}:1
    command: ['. /report.sh; exec httpd -f -p 8080']
    user: '1234:1234'
    cap_drop: [net_raw]
    deploy: { resources: { limits: { memory: 64m } } }
    volumes: [./conf/report.sh:/report.sh:ro, /data]
  plain:
    image: ${IMAGE}:1
    command:
      - |
        . /report.sh
        # A partition needs traffic. The static BusyBox cannot resolve names.
        while sleep 0.2; do wget -q -T 1 -O- 10.213.2.9:8080 2>/dev/null || :; done &
        exec httpd -f -p 8080
    tmpfs: ['/tmp:exec']
    volumes: [./conf:/conf:ro, ./conf/report.sh:/report.sh:ro, frozen:/frozen:ro, /logs]
volumes: { frozen: {} }
networks:
  default: { ipam: { config: [{ subnet: 10.213.2.0/24 }] } }
