// Runs a probe under plain Compose, in Faultline's Docker environment and in the simulator, and compares what it observes with the manual.

import { randomBytes } from 'node:crypto';
import { chmod, cp, mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, it, onTestFinished } from 'vitest';
import { lacksCompose } from '../../../docker/compose/compose.fixture.ts';
import { runCompose } from '../../../docker/compose/compose-command.ts';
import { describeDocker } from '../../../docker/engine.fixture.ts';
import { root } from '../../repository/documents.fixture.ts';
import { eventually, type Workplace, workplace } from './compiled-tool.fixture.ts';
import { patient } from './real-time.fixture.ts';

const isSkipped = await lacksCompose('the comparison with plain Compose');
const services = ['job', 'peer', 'observer'];

interface Step {
  /** How the observations describe the peer after the step. */
  readonly name: string;
  /** The command of `docker` that changes the peer's container. */
  readonly docker?: string;
  readonly fault?: readonly [f: string, value?: unknown];
}

const steps: readonly Step[] = [
  { name: 'running' },
  { name: 'killed', docker: 'kill', fault: ['kill', ['peer']] },
  { name: 'running-2', docker: 'start', fault: ['start'] },
  { name: 'force-stopped', docker: 'stop', fault: ['terminate', ['peer']] },
  { name: 'running-3', docker: 'start', fault: ['start-terminated'] },
  { name: 'paused', docker: 'pause', fault: ['pause', ['peer']] },
  { name: 'running-4', docker: 'unpause', fault: ['resume'] },
  { name: 'stopped', docker: 'stop', fault: ['terminate', ['peer']] },
  { name: 'running-5', docker: 'start', fault: ['start-terminated'] },
  {
    name: 'disconnected',
    docker: 'network disconnect NETWORK',
    fault: ['start-partition', [['peer'], ['observer', 'job']]],
  },
];

type Observations = Readonly<Record<string, string>>;

function observationsIn(log: string): Observations {
  return Object.fromEntries([...log.matchAll(/^> (.+?): (.*)$/gm)].map(([, what, value]) => [what, value]));
}

async function buildProbe(directory: string, image: string): Promise<void> {
  await cp(join(import.meta.dirname, 'testdata/probe'), directory, { recursive: true });
  for (const path of ['root/data', 'root/open', 'root/scratch', 'conf', 'drop']) {
    await mkdir(join(directory, path), { recursive: true });
    await chmod(join(directory, path), 0o777);
  }
  await writeFile(join(directory, 'conf/greeting'), 'greeting hello\n');
  const inDirectory = execa({ cwd: directory, env: { DOCKER_BUILDKIT: '0' } });
  await inDirectory`musl-gcc -static -o probe probe.c`;
  await inDirectory`docker build --tag ${image} .`;
}

/** `name` is that of the image and of the project. */
async function underCompose(directory: string, name: string): Promise<Observations> {
  const files = ['compose.yaml', 'plain.yaml'].flatMap((file) => ['--file', join(directory, file)]);
  const compose = async (...args: readonly string[]): Promise<string> => {
    const result = await runCompose([...files, '--project-name', name, ...args], { PROBE: name });
    expect(result?.failed, result?.stderr).toBe(false);
    return result?.stdout ?? '';
  };
  try {
    await compose('up', '--detach');
    const [peer, observer] = [await compose('ps', '-q', 'peer'), await compose('ps', '-q', 'observer')];
    for (const step of steps) {
      const command = step.docker?.replace('NETWORK', `${name}_default`).split(' ');
      if (command !== undefined) await execa('docker', [...command, peer]);
      // The observer may not be listening yet.
      await eventually(60_000, () =>
        execa`docker exec ${observer} /probe ask ${step.name}`.catch(() => undefined),
      );
    }
    return observationsIn(await compose('logs', '--no-color', '--no-log-prefix'));
  } finally {
    await compose('down', '--volumes', '--timeout', '0');
  }
}

async function underFaultline(place: Workplace, image: string, environment: string): Promise<Observations> {
  const look = [['start-look', ['observer']], ['stop-look']];
  const calls = steps
    .flatMap(({ fault }) => [...(fault ? [fault] : []), ...look])
    .map(([f, value]) => ({ atMs: 0, tookMs: 0, f, value }));
  const faults = ['kill', 'terminate', 'pause', 'partition', 'look'];
  // A run with `--faults` lasts until its last call, however busy the machine is.
  const recording = { format: 1, nodes: services, faults, seed: 1, lengthMs: 1, calls };
  await writeFile(join(place.path, `${environment}.json`), JSON.stringify(recording));
  const { stdout, stderr } = await place.startWith(
    {
      PROBE: image,
      STEPS: steps.map(({ name }) => name).join(' '),
      XDG_CACHE_HOME: join(place.path, 'cache'),
    },
    ...`test actions --system ./store.mjs --env ${environment} --out ${environment} --seed 1`.split(' '),
    ...`--faults ${environment}.json --warm-up 1s --rate 2`.split(' '),
    ...patient,
  );
  const logs = services.map((node) =>
    readFile(join(place.path, environment, 'latest/nodes', node, 'log.txt'), 'utf8').catch(() => ''),
  );
  const log = (await Promise.all(logs)).join('');
  expect(log, stdout + stderr).toContain(`${steps.at(-1)?.name} service ends`);
  return observationsIn(log);
}

/** The first four cells of each row. */
async function listedDifferences(): Promise<readonly (readonly string[])[]> {
  const manual = await readFile(join(root, 'docs/reference/compose.md'), 'utf8');
  const section = manual.split(/^#+ /m).find((text) => text.startsWith('Differences from Docker Compose'));
  const rows = (section ?? '').split('\n').filter((line) => line.startsWith('| '));
  return rows.slice(1).map((row) => row.slice(2).split(' | ').slice(0, 4));
}

await describeDocker('a container under Faultline', () => {
  it.skipIf(isSkipped)(
    'observes what it does under Compose, except for what the manual lists',
    async () => {
      await using place = await workplace();
      const name = `faultline-test-probe-${randomBytes(4).toString('hex')}`;
      await buildProbe(place.path, name);
      onTestFinished(async () => {
        await execa`docker rmi ${name}`;
      });
      const runs = [
        underCompose(place.path, name),
        underFaultline(place, name, 'docker'),
        underFaultline(place, name, 'sim'),
      ];
      await Promise.allSettled(runs);
      const records = await Promise.all(runs);
      expect(records[0]).toMatchObject({
        'User and groups': '1234 2345 3456',
        'The ulimit `nofile`': '321 432',
        'The health check has passed before its dependent starts': 'yes',
        'The name of a killed service resolves': 'no',
        'Addresses of a name that a running service shares with another': '2',
        'Addresses of a name that a killed service shares with another': '1',
        'A new connection to the address of a running-5 service': 'served',
        'The first process of start 2 gets the signal': '2',
      });
      const differences = Object.keys(Object.assign({}, ...records))
        .map((what) => [what, ...records.map((record) => record[what] ?? 'not observed')])
        .filter(([, ...values]) => new Set(values).size > 1);
      const asLines = (rows: readonly (readonly string[])[]) => rows.map((row) => row.join(' | ')).toSorted();
      expect(asLines(differences)).toEqual(asLines(await listedDifferences()));
    },
    900_000,
  );
});
