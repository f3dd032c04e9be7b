// A user's store in simulated time, from the command line.

import { appendFile, copyFile, cp, readFile, realpath, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { execa } from 'execa';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { keptTests } from '../../campaigns/fuzz/store/kept-seeds.ts';
import { exitCodes } from '../../core/exit-codes.ts';
import { scriptPath } from '../../core/process/script-path.ts';
import { invokedFaultCalls, withFaultCalls } from '../../plan/faults/variations.ts';
import { readSavedRun } from '../../run-directory/read-run.ts';
import { workplace } from './compiled-tool.fixture.ts';
import { type WarmWorkplace, warmWorkplace } from './warm-simulator.fixture.ts';

const canSimulate = process.platform === 'linux';
if (!canSimulate) process.stderr.write('skipped: stores are simulated on Linux only\n');

/** The followers of this store answer reads from a copy that is a little behind, if `staleness` is set. */
const store = (staleness: string) => `
  import { dirname, join } from 'node:path';
  const flags = ({ name, listen, peers, data }) =>
    ['--id', name, '--listen', listen.client, '--data', data, ...peers.flatMap((peer) => ['--peer', peer.name + '=' + peer.client])];
  export default {
    name: 'small-store',
    start: (node) => ['env', 'STALE=${staleness}', process.execPath, join(import.meta.dirname, 'program.cjs'), ...flags(node)],
    async read({ url }, key, signal) {
      const reply = await fetch(url + '/' + key, { signal });
      if (reply.constructor === Response) throw new Error('the slow fetch');
      if (reply.status === 404) return undefined;
      if (!reply.ok) throw new Error('HTTP ' + reply.status);
      return Number(await reply.text());
    },
    async write({ url }, key, value, signal) {
      const reply = await fetch(url + '/' + key, { method: 'PUT', body: String(value), signal });
      if (!reply.ok) throw new Error('HTTP ' + reply.status);
    },
  };`;

describe.skipIf(!canSimulate)("a user's store in simulated time", { timeout: 400_000 }, () => {
  let place: WarmWorkplace;
  beforeAll(async () => {
    place = await warmWorkplace();
    const program = new URL('../../../cluster/adapter/testdata/my-store.cjs', import.meta.url);
    await copyFile(fileURLToPath(program), join(place.path, 'program.cjs'));
    await writeFile(join(place.path, 'sound.mjs'), store(''));
    await writeFile(join(place.path, 'stale.mjs'), store('1'));
    const twoVersions = store('')
      .replace("name: 'small-store',", "name: 'small-store', versions: ['1.4', '2.0'],")
      .replace("'STALE='", "'FORMAT=' + node.version[0]");
    await writeFile(join(place.path, 'upgraded.mjs'), twoVersions);
    const configured = store('')
      .replace(
        "name: 'small-store',",
        "name: 'small-store', files: () => ({ settings: 'on' }), neverLogged: ['no settings'],",
      )
      .replace(
        "['env',",
        "['sh', '-c', '[ -s $0/settings ] || echo no settings; exec \"$@\"', node.data, 'env',",
      );
    await writeFile(join(place.path, 'configured.mjs'), configured);
  });
  afterAll(() => place[Symbol.asyncDispose]());

  const load = '--warm-up 500ms --rate 25';
  const flags = `--env sim --nodes 1 --time-limit 3s ${load}`.split(' ');
  const withFollower = [...flags, '--nodes', '2'];

  const path = `${dirname(process.execPath)}:/usr/bin:/bin`;
  let first: Awaited<ReturnType<WarmWorkplace['start']>>;
  /** The directory of that run, which the tests only read. */
  let sound = '';
  beforeAll(async () => {
    const faults = ['--nemesis', 'pause,freeze', '--nemesis-interval', '300ms', '--seed', '7'];
    const test = ['test', 'register', '--system', 'sound.mjs', ...withFollower, ...faults];
    first = await place.startWith({ PATH: `${path}:/usr/sbin` }, ...test);
    sound = await realpath(join(place.path, 'faultline-runs/latest'));
  }, 400_000);

  it('passes under faults, and the same seed repeats every call', async () => {
    expect(first.stdout).toMatch(/^VALID: .* is linearizable/);
    expect(first.exitCode).toBe(exitCodes.valid);
    // The run notes the commit, and does not depend on it.
    const git = (...words: string[]) => execa('git', words, { cwd: place.path });
    await git('init');
    await git(
      '-c',
      'user.name=A',
      '-c',
      'user.email=a@example.com',
      'commit',
      '--allow-empty',
      '-m',
      'later',
    );
    const again = await place.start('replay', sound);
    expect(again.stdout).toMatch(
      /^VALID: [^\n]*\nThe replay is identical to the recorded run: all \d+ system calls match\./,
    );
    expect(again.exitCode).toBe(exitCodes.valid);
    const run = await readFile(join(place.path, 'faultline-runs/latest/run.json'), 'utf8');
    expect(JSON.parse(run).versions).toMatchObject({ 'commit subject': 'later' });
  });

  it('replays a run from another machine with consent, and names the file that changed', async () => {
    await using other = await workplace();
    const at = (path: string): string => join(other.path, path);
    await cp(sound, at('artifact'), { recursive: true });
    for (const file of ['sound.mjs', 'program.cjs'])
      await cp(join(place.path, file), at(`a/checkout/${file}`));
    const machine = { XDG_STATE_HOME: at('state'), PATH: `${at('a')}:${path}` };
    const refused = await other.startWith(machine, 'replay', 'artifact');
    expect(refused.stderr).toContain('name your copy of sound.mjs with --system FILE');
    expect(refused.exitCode).toBe(exitCodes.usage);
    const replay = () => other.startWith(machine, 'replay', 'artifact', '--system', 'a/checkout/sound.mjs');
    expect((await replay()).stdout).toContain('The replay is identical');
    await appendFile(at('a/checkout/program.cjs'), "\nconsole.log('new');");
    expect((await replay()).stdout).toMatch(
      /differs from the recorded run\.\nChanged since it was recorded: program\.cjs[.;]/,
    );
  });

  it('reruns a run from another architecture by its faults, and says that it is not exact', async () => {
    const recorded = join(place.path, 'recorded-elsewhere');
    await cp(sound, recorded, { recursive: true });
    const file = join(recorded, 'simulation.json');
    const architecture = process.arch === 'x64' ? 'aarch64' : 'x86_64';
    await writeFile(file, JSON.stringify({ ...JSON.parse(await readFile(file, 'utf8')), architecture }));
    const { stdout, exitCode } = await place.start('replay', recorded, '--out', 'foreign');
    expect(stdout).toMatch(/\nThis is not an exact replay: it was recorded on \S+, and this is \S+\. /);
    expect(stdout).not.toContain('identical');
    expect(exitCode).toBe(exitCodes.unknown);
    const [before, after] = await Promise.all([
      readSavedRun(recorded),
      readSavedRun(join(place.path, 'foreign/latest')),
    ]);
    expect(invokedFaultCalls(before.history)).not.toEqual([]);
    expect(after.plan.config).toMatchObject(
      withFaultCalls({ workload: 'register' }, invokedFaultCalls(before.history)),
    );
  });

  it("loses writes after a downgrade to a version that ignores the newer one's log", async () => {
    const faults = '--nodes 2 --time-limit 4s --nemesis upgrade --seed 3 --without rerun';
    const { stdout, exitCode } = await place.simulate(`register --system upgraded.mjs ${load} ${faults}`);
    expect(stdout).toMatch(/^INVALID: [^\n]* faults: upgrade from 1\.4 to 2\.0, /);
    expect(exitCode).toBe(exitCodes.violation);
  });

  it('keeps the files that Faultline wrote for it across a power loss', async () => {
    const faults = '--nodes 1 --time-limit 3s --nemesis power:all --nemesis-interval 500ms --seed 1';
    const { stdout } = await place.simulate(`register --system configured.mjs ${load} ${faults}`);
    expect(stdout).toMatch(/power applied [1-9]/);
    expect(stdout).not.toContain('no settings');
  });

  it('replays a run without namespaces, as in a container, where PIDs differ each time', async () => {
    const user = process.getuid?.() === 0 ? [] : ['--map-root-user'];
    const container = [...user, '--net', '--pid', '--fork', '--mount-proc'];
    const confined = ['setpriv', '--bounding-set', '-sys_admin', process.execPath];
    // Each run gets other PIDs, all of five digits: a different length can change the run.
    let lastPid = 10_000;
    const start = (...words: string[]) => {
      lastPid += 3_000;
      const init = ['sh', '-c', `echo ${lastPid} > /proc/sys/kernel/ns_last_pid && "$@"; exit $?`, 'sh'];
      return execa(
        'unshare',
        [...container, ...init, ...confined, scriptPath('harness/cli/main.ts'), ...words],
        { cwd: place.path, reject: false },
      );
    };
    const faults = ['--nemesis', 'pause,kill,power', '--nemesis-interval', '300ms', '--seed', '1'];
    // A restart after a power loss can take the whole of a shorter test.
    const longer = flags.with(flags.indexOf('--time-limit') + 1, '6s');
    const first = await start('test', 'register', '--system', 'sound.mjs', ...longer, ...faults);
    expect(first.stdout).toMatch(/pause applied [1-9]/);
    expect((await start('replay', 'faultline-runs/latest')).stdout).toContain('The replay is identical');
    const sendsItsNumber = store('').replace(
      "url + '/' + key, { signal }",
      "url + '/' + key, { signal, headers: { pid: process.pid } }",
    );
    await writeFile(join(place.path, 'numbered.mjs'), sendsItsNumber);
    await start('test', 'register', '--system', 'numbered.mjs', ...flags, '--nemesis', 'none');
    expect((await start('replay', 'faultline-runs/latest')).stdout).toMatch(
      /\nThe replay differs.*--cap-add SYS_ADMIN/s,
    );
  });

  it('rejects an adapter whose read does not match its write, as in real time', async () => {
    await writeFile(
      join(place.path, 'wrong.mjs'),
      store('').replace('Number(await reply.text())', '{ a: 1 }'),
    );
    const { stdout, stderr, exitCode } = await place.start(
      'test',
      'register',
      '--system',
      'wrong.mjs',
      ...flags,
      '--nemesis',
      'none',
    );
    // A progress line is due every ten seconds of real time, even while the simulator shuts down.
    const lastMessage = stderr.split('\n').findLast((line) => !/ … \d\w+$/u.test(line));
    expect(lastMessage).toMatch(/^faultline: .* but read returns/);
    expect([stdout, exitCode]).toEqual(['', exitCodes.usage]);
  });

  it('reports that a violation reproduces', async () => {
    const words = ['--nemesis', 'none', '--seed', '1'];
    const { stdout, exitCode } = await place.start(
      'test',
      'register',
      '--system',
      'stale.mjs',
      ...withFollower,
      ...words,
    );
    expect(stdout).toMatch(/^INVALID: stale read/);
    expect(stdout).toContain('Reproducible: the same seed');
    expect(exitCode).toBe(exitCodes.violation);
    const workloads = [{ name: 'register', series: 'register-small-store' }];
    const search = { fixed: { system: 'stale.mjs' }, workloads, faults: [] };
    const kept = await keptTests(join(place.path, 'faultline-runs'), search);
    expect(kept.map(({ seed }) => seed)).toContain(1);
  });
});
