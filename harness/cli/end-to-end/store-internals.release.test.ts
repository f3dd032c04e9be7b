// Status samples, assertions inside a store, and `faultline fuzz --system`, from the command line.

import { readFile, writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { exitCodes } from '../../core/exit-codes.ts';
import { runIn } from './tool-in-process.fixture.ts';
import { type WarmWorkplace, warmWorkplace } from './warm-simulator.fixture.ts';

const canSimulate = process.platform === 'linux';
if (!canSimulate) process.stderr.write('skipped: stores are simulated on Linux only\n');

/** Only listens. Like the Go SDK, it truncates its assertion file at each start. */
const server = `
  const [mode, isNew, port] = process.argv.slice(2);
  const line = (assert_type, message, condition) =>
    JSON.stringify({ antithesis_assert: { assert_type, message, condition, hit: true } }) + '\\n';
  require('fs').writeFileSync(
    process.env.ANTITHESIS_SDK_LOCAL_OUTPUT,
    line('always', 'the log is whole', mode !== 'broken' || isNew !== 'true') +
      line('sometimes', 'restarted', isNew !== 'true') +
      line('sometimes', 'elected', false),
  );
  require('net').createServer((socket) => socket.destroy()).listen(port);
  if (mode === 'crash') setTimeout(() => { console.log('panic: no snapshot\\n' + 'frame\\n'.repeat(900)); process.exit(2); }, 1500);`;

/** Keeps the data itself. Without `connect`, clients would take the server for dead, because it closes connections. */
const adapter = `
  const data = new Map();
  let samples = 0;
  export default {
    name: 'inner',
    settings: { mode: ['correct', 'broken', 'crash'] },
    start({ settings, isNew, port }) {
      if (isNew) data.clear();
      return [process.execPath, import.meta.dirname + '/server.cjs', settings.mode, String(isNew), String(port)];
    },
    connect: (node) => node,
    read: (_, key) => data.get(key),
    write: (_, key, value) => void data.set(key, value),
    status: ({ settings }) => ({ commitIndex: settings.mode === 'broken' ? -++samples : ++samples }),
  };`;

describe.skipIf(!canSimulate)('the internals of a store', { timeout: 600_000 }, () => {
  let place: WarmWorkplace;
  beforeAll(async () => {
    place = await warmWorkplace();
    await writeFile(join(place.path, 'server.cjs'), server);
    await writeFile(join(place.path, 'store.mjs'), adapter);
  });
  afterAll(() => place[Symbol.asyncDispose]());

  const store = ['--system', './store.mjs', '--nodes', '1'];

  it('are checked across power losses, checked again from the run directory, and shown in the report', async () => {
    const faults =
      '--nemesis power:all --nemesis-interval 500ms --time-limit 2s --rate 20 --seed 1 --without rerun'.split(
        ' ',
      );
    const run = await place.start(
      'test',
      'register',
      '--env',
      'sim',
      ...store,
      ...faults,
      '--settings',
      'mode=broken',
    );
    const again = await runIn(place.path, ['check', 'faultline-runs/latest']);
    for (const { stdout, exitCode } of [run, again]) {
      expect(stdout.replaceAll(/\s+/g, ' ')).toMatch(
        /n1's commit index decreased without a restart.*n1 failed the assertion "the log is whole"/,
      );
      expect(exitCode).toBe(exitCodes.violation);
    }
    const { result } = JSON.parse(
      await readFile(join(place.path, 'faultline-runs/latest/results.json'), 'utf8'),
    );
    expect(result.parts.linearizable.validity).toBe('valid');
    const report = await readFile(join(place.path, 'faultline-runs/latest/report.html'), 'utf8');
    expect(report).toContain('Commit index of each node over time');
    expect(report).toContain('never true');

    await writeFile(join(place.path, 'server.cjs'), `console.log('starting');${server}`);
    const replayed = await place.start('replay', 'faultline-runs/latest');
    expect(replayed.stdout).toContain('Changed since it was recorded: server.cjs.\n');
  });

  it('end a fuzz trial at a crash, which is reported by its reason, and count as coverage', async () => {
    const argv = [
      'fuzz',
      ...store,
      '--nemesis',
      'none',
      '--settings',
      'mode=crash',
      '--seeds',
      '1',
      '--until-failure',
      '--json',
    ];
    const { stdout, exitCode } = await place.start(...argv);
    const trial = JSON.parse(stdout);
    expect(trial.finding.summary).toMatch(/exit code 2: panic: no snapshot .*\[repeats\]/);
    expect(trial.simulatedMs).toBeLessThan(10_000);
    expect(await readFile(join(place.path, 'faultline-runs/fuzz/latest/report.html'), 'utf8')).toContain(
      'assertions: 0 of 2 exercised; never: ',
    );
    expect(exitCode).toBe(exitCodes.violation);
  });

  it('end a run with --fail-fast at the first violation that is not known', async () => {
    const test = `register ${store.join(' ')} --settings mode=broken --without rerun`;
    const flags = '--nemesis none --time-limit 10m --rate 20 --fail-fast --continue-after';
    const endOf = async (known: string) => {
      await place.simulate(`${test} ${flags} ${known}`);
      return JSON.parse(await readFile(join(place.path, 'faultline-runs/latest/run.json'), 'utf8'))
        .endedEarly;
    };
    expect(await endOf('invariants')).toContain('failed the assertion');
    expect(await endOf('assertion:the-log-is-whole')).toContain('commit index decreased');
  });

  it('restart a node after an accepted crash, which is one finding although a forbidden line matches it', async () => {
    await writeFile(
      join(place.path, 'strict.mjs'),
      adapter.replace('read:', "neverLogged: ['panic'], read:"),
    );
    const known = { signature: 'crash: panic: no snapshot', reason: 'ticket 1', until: '2999-01-01' };
    await writeFile(join(place.path, 'known.json'), JSON.stringify({ expectedViolations: [known] }));
    const flags =
      '--nodes 1 --nemesis none --settings mode=crash --seeds 1 --config known.json --corpus known --json';
    const { stdout, exitCode } = await place.start('fuzz', '--system', './strict.mjs', ...flags.split(' '));
    const { violations, kept } = JSON.parse(stdout);
    expect(violations).toMatchObject([{ signature: known.signature, accepted: expect.any(String) }]);
    const run = JSON.parse(await readFile(resolve(place.path, kept, 'run.json'), 'utf8'));
    expect(run.completed).toBe(true);
    const { operations } = JSON.parse(await readFile(resolve(place.path, kept, 'results.json'), 'utf8'));
    expect(operations.ok).toBeGreaterThan(0);
    expect(run.exits.length).toBeGreaterThan(1);
    expect(exitCode).toBe(exitCodes.valid);
  });

  it('leave a fuzz trial without a verdict at its CPU limit', async () => {
    // The reads of one trial cost many times the limit, on any machine.
    const busy = adapter.replace('data.get(key)', '{ for (let i = 0; i < 3e8; i++); return data.get(key); }');
    await writeFile(join(place.path, 'busy.mjs'), busy);
    const flags =
      '--nodes 1 --nemesis none --settings mode=correct --seeds 1 --trial-cpu 2s --corpus other'.split(' ');
    const { stderr, exitCode } = await place.start('fuzz', '--system', './busy.mjs', ...flags);
    expect(stderr).toContain('seed 1: stopped at the CPU limit of 2');
    expect(exitCode).toBe(exitCodes.unknown);
  });
});
