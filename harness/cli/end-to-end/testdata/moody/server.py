"""A store with a bug that a rerun misses. habits.json says how the first, second or a later cluster in this directory misbehaves."""

import json, os, socket, sys
import greeting

here = os.path.dirname(__file__)
host, port, data = sys.argv[1:]
print(greeting.text, flush=True)

habits = json.load(open(f'{here}/habits.json'))
habit = None
if habits:
    if not os.path.exists(f'{data}/started'):
        open(f'{data}/started', 'w').close()
        with open(f'{here}/clusters', 'a') as clusters:
            clusters.write('x')
    habit = habits.get(str(os.path.getsize(f'{here}/clusters')))

if habit == 'aborts':
    os.abort()
if habit == 'hangs':
    open(f'{here}/hanging', 'w').close()
    count = 0
    while True:
        count += 1

values = {}
server = socket.create_server((host, int(port)))
while True:
    with server.accept()[0] as client:
        words = client.recv(64).split()
        if len(words) == 2 and not (habit == 'forgets' and words[0].startswith(b'k')):
            values[words[0]] = words[1]
        if habit == 'crashes' and len(values) > 2:
            os.abort()
        if words:
            client.sendall(values.get(words[0], b'0'))
