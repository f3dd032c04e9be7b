import type Dockerode from 'dockerode';
import { expect, test } from 'vitest';
import { whyNotEnded, whyNotPaused } from './survival.ts';

interface Changes {
  readonly host?: object;
  readonly config?: object;
  readonly args?: readonly string[];
  readonly mounts?: readonly object[];
}

const facts = ({ host = {}, config = {}, args = [], mounts = [] }: Changes) =>
  ({
    HostConfig: host,
    Config: { Labels: {}, Env: ['PATH=/usr/bin:/tmp/bin', 'TMPDIR=/tmp'], ...config },
    Path: 'db',
    Args: args,
    Mounts: mounts,
  }) as unknown as Dockerode.ContainerInspectInfo;

const inTmp = { Tmpfs: { '/tmp': '', '/run': '' } };
const mounted = (Type: string, more: object) => ({ Type, Destination: '/var/lib/db', ...more });

test.each([
  ['a usual container', {}],
  [
    'temporary directories in memory',
    { host: inTmp, args: ['--pidfile=/run/db.pid', '--socket', '/tmp/db.sock'] },
  ],
  ['data in a volume', { mounts: [mounted('volume', { Name: 'disk' })] }],
  ['libfaketime', { config: { Env: ['FAKETIME_TIMESTAMP_FILE=/dev/shm/faultline/control'] } }],
  ['Docker Compose', { config: { Labels: { 'com.docker.compose.project': 'shop' } } }],
])('%s survives a kill', (_what, changes: Changes) => {
  expect(whyNotEnded(facts(changes))).toBeUndefined();
});

test.each([
  ['--rm', { host: { AutoRemove: true } }, '--rm'],
  ['--tmpfs', { host: { Tmpfs: { '/data': 'uid=1000' } } }, '/data is in memory'],
  ['--mount', { host: { Mounts: [{ Type: 'tmpfs', Target: '/data' }] } }, '/data is in memory'],
  ['a mount that is only listed', { mounts: [mounted('tmpfs', {})] }, '/var/lib/db is in memory'],
  ['a volume in memory', { mounts: [mounted('volume', { Name: 'ram' })] }, '/var/lib/db is in memory'],
  ['data in /tmp by its command', { host: inTmp, args: ['--data-dir=/tmp/db'] }, '/tmp is in memory'],
  ['data in /dev/shm by a variable', { config: { Env: ['PGDATA=/dev/shm/pg'] } }, '/dev/shm is in memory'],
  ['Swarm', { config: { Labels: { 'com.docker.swarm.service.name': 'db' } } }, 'the Swarm service db'],
])('a container does not survive a kill: %s', (_what, changes: Changes, reason) => {
  expect(whyNotEnded(facts(changes), { guests: [], memoryVolumes: ['ram'] })).toContain(reason);
});

test('an orchestrator replaces a paused container whose health check fails', () => {
  const Labels = { 'com.docker.swarm.service.name': 'db' };
  const Healthcheck = { Test: ['CMD', 'true'] };
  expect(whyNotPaused(facts({ config: { Labels, Healthcheck } }))).toMatch(/^the Swarm service db replaces/);
  expect(whyNotPaused(facts({ config: { Labels } }))).toBeUndefined();
  expect(whyNotPaused(facts({ config: { Labels, Healthcheck: { Test: ['NONE'] } } }))).toBeUndefined();
  expect(whyNotPaused(facts({ config: { Healthcheck } }))).toBeUndefined();
});

test('other containers would lose what they share with it', () => {
  expect(whyNotEnded(facts({}), { guests: ['sidecar'], memoryVolumes: [] })).toContain('shared with sidecar');
});
