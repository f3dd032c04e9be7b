// The rights of Compose services as their own processes see them, and the faults that must work without those rights.

import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { lacksCompose } from '../../../docker/compose/compose.fixture.ts';
import { describeDocker } from '../../../docker/engine.fixture.ts';
import { exitCodes } from '../../core/exit-codes.ts';
import { busyboxProject, type FaultCall, useBusyboxImage } from './busybox-project.fixture.ts';

const isSkipped = await lacksCompose('the rights of Compose services');
const services = ['hardened', 'plain', 'unprivileged'];

type Rights = Readonly<Record<string, string>>;
type Project = Awaited<ReturnType<typeof busyboxProject>>;

/** In Docker and in the simulator. */
const rights: Readonly<Record<string, Rights>> = {
  hardened: {
    // SETGID and SETUID.
    CapEff: '00000000000000c0',
    CapBnd: '00000000000000c0',
    'gains privileges': 'no',
    'writes /new': 'no',
    'writes /conf/new': 'no',
    'writes /report.sh': 'no',
    'writes /still/new': 'no',
    'writes /data/new': 'yes',
    'writes /tmp/new': 'yes',
    'executes in /tmp': 'no',
  },
  plain: {
    // Docker's defaults, without SYS_PTRACE.
    CapBnd: '00000000a80425fb',
    'writes /new': 'yes',
    'writes /conf/new': 'no',
    'writes /report.sh': 'no',
    'writes /frozen/new': 'no',
    'writes /logs/new': 'yes',
    'executes in /tmp': 'yes',
    'makes a symlink': 'yes',
  },
  unprivileged: { CapBnd: '00000000a80405fb', 'writes /data/new': 'no' },
};

const onHardened = (inject: string, heal: string): readonly FaultCall[] => [[inject, ['hardened']], [heal]];
const callsOf: Readonly<Record<string, readonly FaultCall[]>> = {
  // These three count only after recent traffic or writes, so they come before any restart.
  partition: [['start-partition', [['hardened'], ['plain', 'unprivileged']]], ['stop-partition']],
  'disk-full': onHardened('fill-disk', 'free-disk'),
  'disk-read-only': onHardened('make-read-only', 'make-writable'),
  pause: onHardened('pause', 'resume'),
  clock: [['bump-clock', services], ['reset-clock']],
  'slow-cpu': onHardened('limit-cpu', 'unlimit-cpu'),
  power: onHardened('power-off', 'power-on'),
  terminate: onHardened('terminate', 'start-terminated'),
  kill: onHardened('kill', 'start'),
};

/** Injects each fault once, and expects it to take effect. */
async function testFaults(project: Project, environment: string, faults: readonly string[]): Promise<string> {
  const calls = faults.flatMap((fault) => callsOf[fault] ?? []);
  const { exitCode, stdout, stderr } = await project.testWith(
    `--system ./rights.mjs --env ${environment}`,
    services,
    faults,
    calls,
  );
  expect(exitCode, stdout + stderr).toBe(exitCodes.valid);
  const applied = (await project.read('history.jsonl'))
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line))
    .flatMap(({ process, f, value }) => (process === 'nemesis' && value?.status === 'applied' ? f : []));
  expect(applied).toEqual(expect.arrayContaining(calls.map(([f]) => f)));
  return stderr;
}

/** What a service logged at its latest start. */
async function rightsOf(project: Project, service: string): Promise<Rights> {
  const lines = (await project.read(`nodes/${service}/log.txt`)).matchAll(/^> (.+?): (.*)$/gm);
  return Object.fromEntries([...lines].map(([, what, value]) => [what, value]));
}

await describeDocker('a Compose service with restrictions', (engine) => {
  const image = useBusyboxImage(engine, ['1']);

  it.skipIf(isSkipped)(
    'has only its own rights and limits in Docker, where faults still work',
    async () => {
      await using project = await busyboxProject(image);
      await testFaults(project, 'docker', Object.keys(callsOf));
      for (const service of services)
        expect(await rightsOf(project, service), service).toMatchObject(rights[service] ?? {});
      expect(await rightsOf(project, 'hardened')).toMatchObject({
        'makes a symlink': 'no',
        memory: String(48 * 2 ** 20),
        cpu: '80000',
        tasks: '44',
        '/dev/shm': String(2 ** 20),
      });
      expect(await rightsOf(project, 'unprivileged')).toMatchObject({ memory: String(64 * 2 ** 20) });
    },
    600_000,
  );

  // Only root has users and capabilities to give to simulated nodes.
  it.skipIf(isSkipped || process.getuid?.() !== 0)(
    'has only its own rights in the simulator, which names the limits that it ignores',
    async () => {
      await using project = await busyboxProject(image);
      const stderr = await testFaults(project, 'sim', [
        'partition',
        'disk-full',
        'pause',
        'clock',
        'power',
        'kill',
      ]);
      for (const service of services)
        expect(await rightsOf(project, service), service).toMatchObject(rights[service] ?? {});
      expect(stderr).toMatch(/only --env docker tests these keys: .*hardened\.mem_limit/);
    },
    600_000,
  );

  it.skipIf(isSkipped)('is refused a fault that needs libfaketime', async () => {
    await using project = await busyboxProject(image);
    const { exitCode, stderr } = await project.run(
      'test actions --system ./rights.mjs --nemesis monotonic --dry-run',
    );
    expect(stderr).toContain('hardened has read_only: true');
    expect(exitCode).toBe(exitCodes.usage);
  });

  it.skipIf(isSkipped)(
    "is not started if its seccomp profile forbids what Faultline's shell needs",
    async () => {
      await using project = await busyboxProject(image);
      const profile = join(project.path, 'no-symlinks.json');
      await writeFile(profile, (await readFile(profile, 'utf8')).replace('ptrace', 'setsid'));
      const { exitCode, stdout, stderr } = await project.run(
        'test actions --system ./rights.mjs --nemesis kill',
      );
      expect(stdout + stderr).toContain(
        "hardened: its security_opt or pids_limit does not let Faultline's shell start",
      );
      expect(exitCode).toBe(exitCodes.harnessFailure);
    },
    600_000,
  );
});
