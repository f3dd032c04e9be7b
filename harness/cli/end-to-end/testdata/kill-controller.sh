# Kills a command as soon as its fault is in force on the host db1, and waits until nothing is left of it.
rules() { nsenter --net=/run/netns/db1 iptables -S FAULTLINE 2>/dev/null; }
"$@" >/run/lab/said 2>&1 &
controller=$!
until grep -q '^injected' /run/lab/said; do
  kill -0 "$controller" || { cat /run/lab/said; exit 1; }
  sleep 0.1
done
echo in force: $(rules)
kill -9 "$controller"
while [ -n "$(rules)" ]; do sleep 0.1; done
echo "afterwards: $(rules)"
