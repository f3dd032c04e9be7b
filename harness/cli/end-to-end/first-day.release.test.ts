// The ways in which an ordinary Raft store differs from ours, each with a small store.

import { existsSync } from 'node:fs';
import { chmod, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { describeDocker } from '../../../docker/engine.fixture.ts';
import { exitCodes } from '../../core/exit-codes.ts';
import { canSimulate } from '../../simulator/native/simulator.fixture.ts';
import { patient } from './real-time.fixture.ts';
import { type WarmWorkplace, warmWorkplace } from './warm-simulator.fixture.ts';

let place: WarmWorkplace;
beforeAll(async () => {
  place = await warmWorkplace('first-day');
  // The user in a container must be able to read the server.
  await chmod(place.path, 0o755);
});
afterAll(() => place[Symbol.asyncDispose]());

const writeAdapter = (adapter: string) =>
  place.writeAdapter(`import { post, server, storeWith } from './store.mjs';\nexport default ${adapter};`);
const store = '--system ./adapter.mjs --nodes 3';

async function run(command: string, adapter: string, flags = '') {
  await writeAdapter(adapter);
  const { exitCode, stdout, stderr } = await place.start(...`${command} ${store} ${flags}`.trim().split(' '));
  return { exitCode, output: `${stderr}\n${stdout}` };
}

async function simulate(adapter: string, flags: string) {
  await writeAdapter(adapter);
  const { exitCode, stdout, stderr } = await place.simulate(`register ${store} --without rerun ${flags}`);
  return { exitCode, output: `${stderr}\n${stdout}` };
}

const short = '--seed 1 --time-limit 3s --rate 10';
const lastLeads = "storeWith(({ number }) => (number === 3 ? 'leader' : 'follower'))";
const onLocalhost = `{
  ...storeWith(),
  clientsFollowLeader: false,
  localhostPorts: (number) => ({ client: 8200 + number }),
  start: ({ number }) => [...server, '127.0.0.1:' + (8200 + number), ...(number === 1 ? ['leader'] : ['cache', 'localhost:8201'])],
}`;

describe.skipIf(!canSimulate())('a store in which only the leader serves', { timeout: 400_000 }, () => {
  it('gets the faults for the leader on the node that acknowledges writes', async () => {
    const { exitCode, output } = await simulate(lastLeads, `${short} --nemesis partition:leader`);
    expect(output).toContain('the leader n3 is isolated, going by its writes');
    expect(output).not.toContain('on the leader was not checked');
    expect(exitCode).toBe(exitCodes.valid);
  });

  it('gets a partition that outlasts its slow election', async () => {
    const adapter = "storeWith(({ number }) => ['leader', 'standby', 'follower'][number - 1])";
    const flags = '--seed 2 --time-limit 15s --rate 8 --nemesis partition:leader';
    const { output } = await simulate(adapter, flags);
    expect(output).toContain('INVALID: ');
    const replay = await simulate(adapter, '--rate 8 --faults faultline-runs/latest');
    const verdictOf = (text: string) => /INVALID: .*/.exec(text)?.[0];
    expect(verdictOf(replay.output)).toBe(verdictOf(output));
    const without = await simulate(adapter, `${flags} --failover-timeout 0`);
    expect(without.exitCode, without.output).toBe(exitCodes.valid);
  });

  it.skipIf(!existsSync('/usr/sbin/tc'))('starts although its entry point calls tc', async () => {
    const script = '/usr/sbin/tc qdisc add dev eth0 root netem delay 100ms || exec "$@"';
    const start = `(node) => ['sh', '-c', '${script}', 'sh', ...${lastLeads}.start(node)]`;
    const { exitCode, output } = await simulate(
      `{ ...${lastLeads}, start: ${start} }`,
      `${short} --nemesis none`,
    );
    expect(exitCode, output).toBe(exitCodes.valid);
  });

  it('is invalid if no node ever leads again, although one node only reads', async () => {
    const adapter = "storeWith(({ number, isNew }) => (number === 1 && isNew ? 'leader' : 'follower'))";
    const { output } = await simulate(
      adapter,
      `${short} --nemesis kill:all --recovery-timeout 5s --final-timeout 1s`,
    );
    expect(output).toContain('INVALID: did not recover');
  });

  it('is told of two leaders', async () => {
    const adapter = "storeWith(({ number }) => (number === 2 ? 'follower' : 'leader'))";
    const { output } = await simulate(
      adapter,
      '--seed 1 --time-limit 3s --rate 30 --verbose --nemesis partition:leader --failover-timeout 0',
    );
    expect(output).toMatch(
      /INVALID: .*\nn1 and n3 both acknowledged writes before any fault, while n2 refused them/,
    );
  });

  it("shows the leader's error first if it does not start, and what the adapter printed", async () => {
    const write =
      "({ url }, key, value, signal) => (console.log('writing', key), post(url, { key, value: `${value}` }, signal))";
    const { exitCode, output } = await simulate(
      `{ ...${lastLeads}, write: ${write} }`,
      `${short} --start-timeout 3s`,
    );
    expect(output).toMatch(
      /n3 was not ready within 3 s: write: values must be numbers; on n1, n2: read: ask the leader/,
    );
    expect(output).toContain('the adapter printed: writing faultline-canary-n3');
    expect(exitCode).toBe(exitCodes.harnessFailure);
  });

  it('has crashed if it dies during its first calls, and `why` takes that run', async () => {
    const { exitCode, output } = await simulate(lastLeads.replace("'leader'", "'fragile'"), short);
    expect(output).toMatch(/INVALID: n3 crashed with exit code 1: TypeError/);
    expect(exitCode).toBe(exitCodes.violation);
    const results = await readFile(join(place.path, 'faultline-runs/latest/results.json'), 'utf8');
    expect(results).toMatch(/"name": "TypeError in answer \(node\.mjs:\d+\)"/);
    expect((await place.start('why')).stdout).toContain('crash');
  });

  it('has failed to start if it never served in a campaign', async () => {
    const adapter = `{ ...${lastLeads}, start: () => [process.execPath, '-e', 'require("missing-module")'] }`;
    const { exitCode, output } = await run('fuzz', adapter, '--env sim --seeds 1..3 --jobs 1');
    expect(output).toContain("Cannot find module 'missing-module'");
    expect(exitCode).toBe(exitCodes.harnessFailure);
  });
});

describe('a store that knows only localhost', { timeout: 400_000 }, () => {
  it.skipIf(!canSimulate())('shows its stale reads under partitions in the simulator', async () => {
    const { output } = await run(
      'test register',
      onLocalhost,
      '--seed 1 --time-limit 6s --rate 40 --nemesis partition:n3 --without rerun',
    );
    expect(output).toMatch(/\(sim\)[^]*INVALID: (?:stale read|reads)/);
  });

  it.skipIf(!canSimulate())('is offered the field if it does not start without it', async () => {
    const adapter = `{ ...${onLocalhost}, localhostPorts: undefined }`;
    expect((await simulate(adapter, `${short} --start-timeout 2s`)).output).toContain(
      'localhostPorts: (number)',
    );
  });

  it.each([
    ['', '--env local', 'local processes share one localhost'],
    ['localhostPorts: () => ({ client: 8201 })', '', 'gives port 8201 to both n1 and n2'],
    ["localhostPorts: () => ({ http: '80' })", '', "localhostPorts(1) returned { http: '80' }; expected"],
  ])('is refused with %j %s', async (fields, flags, message) => {
    const { exitCode, output } = await run('test register', `{ ...${onLocalhost}, ${fields} }`, flags);
    expect(output).toContain(message);
    expect(exitCode).toBe(exitCodes.usage);
  });
});

await describeDocker('a store that knows only localhost, in Docker', () => {
  it('has its connections cut by a partition', { timeout: 600_000 }, async () => {
    const flags = `--env docker --seed 1 --time-limit 8s --rate 40 --nemesis partition:n1 ${patient.join(' ')}`;
    const { output } = await run('test register', onLocalhost, flags);
    const history = await readFile(join(place.path, 'faultline-runs/latest/history.jsonl'), 'utf8');
    expect(history, output).toMatch(/"type":"ok".*"f":"write".*"node":"n[23]"/);
    expect(history).toMatch(/"f":"start-partition".*"status":"applied"/);
    expect(history).not.toContain('were not using the links');
    expect(history).toContain('no primary');
  });

  it("gets a peer's datagrams from that peer's port on localhost", { timeout: 600_000 }, async () => {
    const greeter = `
      const own = 9200 + Number(process.argv[1]), link = require('dgram').createSocket('udp4');
      link.bind(own, '127.0.0.1').on('message', (_, from) => console.log('from ' + from.address + ':' + from.port));
      setInterval(() => link.send('hello', own === 9201 ? 9202 : 9201, '127.0.0.1'), 50);
      require('http').createServer((_, reply) => reply.end()).listen(own - 1000, '127.0.0.1');`;
    const adapter = `{
      name: 'greeter',
      localhostPorts: (number) => ({ client: 8200 + number, peer: 9200 + number }),
      start: ({ number }) => [process.execPath, '-e', ${JSON.stringify(greeter)}, String(number)],
      actions: { ask: ({ url }) => fetch(url) },
    }`;
    const { output } = await run(
      'test actions',
      adapter,
      '--env docker --time-limit 2s --nemesis none --quiet-time 0',
    );
    const log = await readFile(join(place.path, 'faultline-runs/latest/nodes/n1/log.txt'), 'utf8');
    expect(new Set(log.match(/^from .*/gm)), output).toEqual(
      new Set(['from 127.0.0.1:9202', 'from 127.0.0.1:9203']),
    );
  });
});
