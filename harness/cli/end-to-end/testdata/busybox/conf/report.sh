# Logs the rights that this process has, as lines of the form `> NAME: VALUE`.
can() { if ("$@") 2>/dev/null; then echo yes; else echo no; fi; }
append() { : >>"$1"; }
cgroup() { cat "/sys/fs/cgroup/$1" "/sys/fs/cgroup/$2" 2>/dev/null | cut -d' ' -f1; }

awk '/^(CapBnd|CapEff):/ { print ">", $1, $2 }' /proc/$$/status
for path in /new /conf/new /report.sh /frozen/new /data/new /logs/new /tmp/new /still/new; do
  echo "> writes $path: $(can append $path)"
done
echo "> gains privileges: $(can grep -q 'NoNewPrivs:.0' /proc/$$/status)"
echo "> executes in /tmp: $(cp /bin/busybox /tmp/true 2>/dev/null; can /tmp/true)"
echo "> makes a symlink: $(can ln -s a /dev/shm/link)"
echo "> memory: $(cgroup memory/memory.limit_in_bytes memory.max)"
echo "> cpu: $(cgroup cpu/cpu.cfs_quota_us cpu.max)"
echo "> tasks: $(cgroup pids/pids.max pids.max)"
echo "> /dev/shm: $(($(stat -f -c '%b * %S' /dev/shm)))"
