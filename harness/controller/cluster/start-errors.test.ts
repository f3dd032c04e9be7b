import { expect, test } from 'vitest';
import type { Node } from '../../core/environment.ts';
import { neverServed, otherPortsClause, seeLog, startError } from './start-errors.ts';

const node = {
  argv: ['sh', '-c', 'exec python3 /opt/store/server.py --config /etc/store.conf --data /run/n1/data/db'],
  dataDirectory: '/run/n1/data',
  listen: () => ({ host: '127.0.0.1', port: 7001 }),
} as unknown as Node;

const errorOf = (code: number | null, lastWords: string) =>
  startError({ node: 'n1', code, signal: null, lastWords }, ['client'], node)?.message;

test.each([
  [127, 'sh: 1: exec: ./server: not found', /could not be started \(exit code 127\): .*not found/],
  [126, 'sh: 1: exec: ./server: Permission denied', /could not be started \(exit code 126\)/],
  [127, 'env: ‘python4’: No such file or directory', /python4/],
  [2, "python3: can't open file '/opt/store/server.py': [Errno 2] No such file or directory", /server\.py/],
  [
    1,
    "/srv/server: /lib/x86_64-linux-gnu/libc.so.6: version `GLIBC_2.42' not found (required by /srv/server)",
    /needs a newer glibc .*GLIBC_2\.42.*Link it statically, or .* --base-image$/,
  ],
  [1, 'open /etc/store.conf: permission denied', /store\.conf/],
  [1, 'Error: listen EADDRINUSE: address already in use 127.0.0.1:7001', /was using port 7001/],
])('exit code %i after "%s" is not a crash', (code, words, message) => {
  expect(errorOf(code, words)).toMatch(message);
});

test.each([
  [1, 'panic: index out of range'],
  [1, 'open /run/n1/data/db/000001.log: no such file or directory'],
  [1, 'open /var/lib/other: no such file or directory'],
  [null, ''],
])('exit code %s after "%s" is a finding', (code, words) => {
  expect(errorOf(code, words)).toBeUndefined();
});

const offer =
  '; if its nodes expect each other on fixed ports of localhost, list those in the adapter, as in localhostPorts: (number) => ({ client: 8100 + number })';

test.each([
  [[7001], [9], ''],
  [[], [], ''],
  [[81, 80, 80], [], `; n1 listens on ports 80, 81, but clients use 7001${offer}`],
  [[80], [9], `; n1 listens on port 80 and port 9 of localhost, but clients use 7001${offer}`],
  [
    [80],
    [7001],
    '; n1 listens on port 7001 only on localhost, which clients cannot reach, so bind it to 0.0.0.0',
  ],
])('a node that listens on %j, and on %j of localhost', async (reachable, loopback, clause) => {
  const listeningPorts = async (on?: 'loopback') => (on === undefined ? reachable : loopback);
  expect(await otherPortsClause({ ...node, name: 'n1', listeningPorts })).toBe(clause);
});

test('a log is named from the run directory if it is in there', () => {
  expect(seeLog('/tmp/trial/nodes/n1/log.txt')).toBe("; see the run's nodes/n1/log.txt");
  expect(seeLog('/var/log/store.log')).toBe('; see /var/log/store.log');
});

test.each([
  ["python3: can't open file '/run/nodes/n1/kv.py': [Errno 2] No such file or directory", true],
  ["Error: Cannot find module '/run/nodes/n1/server.js'", true],
  ['open /run/nodes/n1/data/wal: no such file or directory', false],
  ['open /etc/store.conf: no such file or directory', false],
])('whether "%s" points to a relative path: %s', (lastWords, isRelative) => {
  const { message } = neverServed({ node: 'n1', code: 2, signal: null, lastWords }, '/run/nodes/n1/log.txt');
  expect(message.includes('must use absolute paths')).toBe(isRelative);
});
