import { describe, expect, test } from 'vitest';
import { type ClusterOptions, VirtualCluster } from '../virtual-cluster.ts';
import { listedDecisions } from './decisions.ts';
import { clientsName } from './network/virtual-network.ts';
import { calmProfile, roughProfile } from './profile.ts';

const nodes = ['n1', 'n2', 'n3'];
const firstSeed = Number(process.env['FAULTLINE_TEST_SEED'] ?? 1);

function cluster(options: Partial<ClusterOptions> = {}): VirtualCluster {
  const made = new VirtualCluster({ seed: firstSeed, nodes, ...options });
  made.start(...nodes);
  return made;
}

/**
 * Clients write increasing numbers, each to a separate register, while machines are killed, switched off, paused and
 * cut off at random. Returns the last acknowledged and the last attempted number of each register.
 */
async function runWithFaults(
  seed: number,
  options: Partial<ClusterOptions> = {},
): Promise<{
  readonly made: VirtualCluster;
  readonly acknowledged: readonly number[];
  readonly tried: readonly number[];
}> {
  const made = cluster({ seed, profile: roughProfile, ...options });
  const { world } = made;
  const chance = world.stream.fork('faults').source();
  const acknowledged = [0, 0, 0];
  const tried = [0, 0, 0];
  const untilUs = 4_000_000;
  const pause = (ms: number): Promise<void> =>
    new Promise((resolve) => {
      world.time.after(ms * 1000, resolve);
    });
  const write = async (register: number): Promise<void> => {
    while (world.time.nowUs < untilUs) {
      const value = (tried[register] ?? 0) + 1;
      tried[register] = value;
      if (await made.put(nodes[register] ?? '', `r${register}`, value)) acknowledged[register] = value;
      await pause(10);
    }
  };
  const injectFaults = async (): Promise<void> => {
    while (world.time.nowUs < untilUs) {
      await pause(100 + chance.integer(600));
      const machine = chance.pick(world.machines);
      const other = chance.pick(world.machines);
      const isAlive = machine.state() === 'running';
      const kind = chance.integer(5);
      if (kind === 0 && isAlive) machine.kill();
      if (kind === 1 && isAlive) machine.powerOff();
      if (kind === 2 && isAlive) machine.pause();
      if (kind === 3 && other !== machine) {
        world.network.setRule({ from: other.name, to: machine.name }, { kind: 'drop' });
      }
      await pause(chance.integer(700));
      world.network.heal();
      if (machine.state() === 'paused') machine.resume();
      if (machine.state() === 'dead') made.start(machine.name);
    }
  };
  await world.time.runFor(Promise.all([injectFaults(), write(0), write(1), write(2)]));
  return { made, acknowledged, tried };
}

describe('a simulated cluster of the real server', () => {
  test('elects a leader, accepts writes at every node, and returns them at every other', async () => {
    const made = cluster();
    await made.elected();
    const { time } = made.world;
    for (const [i, name] of nodes.entries()) {
      expect(await time.runFor(made.put(name, `key-${i}`, i + 10))).toBe(true);
      for (const other of nodes) expect(await time.runFor(made.get(other, `key-${i}`))).toBe(i + 10);
    }
    expect(time.nowUs).toBeLessThan(5_000_000);
    expect(made.exits).toEqual([]);
  });

  test('survives a leader crash, and the leader restarts with its data', async () => {
    const made = cluster();
    const { time } = made.world;
    const first = await made.elected();
    expect(await time.runFor(made.put(first, 'x', 1))).toBe(true);
    made.world.machine(first).kill();
    const second = await made.elected();
    expect(second).not.toBe(first);
    expect(await time.runFor(made.put(second, 'x', 2))).toBe(true);
    made.start(first);
    await made.pass(1_000);
    expect(await time.runFor(made.get(first, 'x'))).toBe(2);
    expect(made.world.machine(first).log.map(({ text }) => text)).toContainEqual(
      expect.stringContaining('with 2 log entries'),
    );
    expect(made.world.machine(second).log.map(({ text }) => text)).toContainEqual(
      expect.stringContaining('elected leader for term'),
    );
  });

  test('a leader that is cut off acknowledges nothing, and the others continue', async () => {
    const made = cluster();
    const { time, network } = made.world;
    const first = await made.elected();
    for (const other of nodes.filter((name) => name !== first)) {
      network.setRule({ from: first, to: other }, { kind: 'drop' });
      network.setRule({ from: other, to: first }, { kind: 'drop' });
    }
    const lost = made.put(first, 'x', 1);
    await made.pass(2_000);
    const second = made.leader ?? '';
    expect(second).not.toBe(first);
    expect(await time.runFor(made.put(second, 'x', 2))).toBe(true);
    expect(await time.runFor(lost)).toBe(false);
    network.heal();
    await made.pass(3_000);
    expect(await time.runFor(made.get(first, 'x'))).toBe(2);
  });

  test('clients have separate links, which can be cut', async () => {
    const made = cluster();
    const leader = await made.elected();
    made.world.network.setRule({ from: clientsName, to: leader }, { kind: 'drop' });
    expect(await made.world.time.runFor(made.put(leader, 'x', 1))).toBe(false);
    expect(made.leader).toBe(leader);
  });

  test('a leader that is asked to terminate hands over and ends, which is no unexpected exit', async () => {
    const made = cluster();
    const leader = await made.elected();
    await made.pass(500);
    made.world.machine(leader).terminate();
    await made.world.time.run(() => made.world.machine(leader).state() === 'dead');
    expect(made.exits).toEqual([]);
    const other = await made.elected();
    expect(await made.world.time.runFor(made.put(other, 'x', 1))).toBe(true);
  });

  test('no acknowledged write is lost, whatever is killed, switched off, paused or cut', async () => {
    for (let seed = firstSeed; seed < firstSeed + 3; seed++) {
      const { made, acknowledged, tried } = await runWithFaults(seed, { flags: ['--snapshot-every=20'] });
      // Finally, all machines lose power at once.
      for (const machine of made.world.machines) machine.powerOff();
      made.start(...nodes);
      await made.pass(3_000);
      for (const register of [0, 1, 2]) {
        const last = acknowledged[register] ?? 0;
        expect(last, `seed ${seed}`).toBeGreaterThan(5);
        const found = await made.world.time.runFor(made.get(made.leader ?? 'n1', `r${register}`));
        expect(found, `seed ${seed}, register ${register}`).toBeGreaterThanOrEqual(last);
        expect(found, `seed ${seed}, register ${register}`).toBeLessThanOrEqual(tried[register] ?? 0);
      }
      for (const { watched } of made.world.machines)
        expect(watched?.replica?.snapshotIndex).toBeGreaterThan(0);
      expect(made.exits, `seed ${seed}`).toEqual([]);
    }
  });

  test('nodes report their wall clocks, and serve and keep their leader whatever these show', async () => {
    const made = cluster();
    const leader = await made.elected();
    const { time } = made.world;
    for (const byMs of [-60_000, 3_600_000]) {
      const { clock } = made.world.machine(leader);
      clock.bumpWall(byMs);
      const status = await time.runFor(made.call(leader, { method: 'GET', path: '/status' }));
      const { wallMs } = JSON.parse(status.kind === 'replied' ? status.body : '{}') as { wallMs?: number };
      expect(Math.abs((wallMs ?? 0) - clock.wallMs())).toBeLessThan(100);
      expect(await time.runFor(made.put(leader, 'x', byMs))).toBe(true);
      await made.pass(2_000);
      for (const name of nodes) expect(await time.runFor(made.get(name, 'x'))).toBe(byMs);
      expect(made.leaders).toEqual([{ name: leader, term: 1 }]);
    }
  });

  test('observers see the state after each event, and no term has two leaders', async () => {
    const leaders = new Map<number, Set<string>>();
    const made = cluster({ profile: roughProfile });
    let looks = 0;
    made.world.observe(({ name, watched }) => {
      const raft = watched?.replica?.raft;
      if (raft === undefined) return;
      looks += 1;
      if (raft.role === 'leader') leaders.set(raft.term, (leaders.get(raft.term) ?? new Set()).add(name));
    });
    for (let i = 0; i < 3; i++) {
      const leader = await made.elected();
      made.world.machine(leader).kill();
      made.start(leader);
      await made.pass(1_000);
    }
    expect(leaders.size).toBeGreaterThanOrEqual(3);
    for (const [term, names] of leaders) expect([...names], `term ${term}`).toHaveLength(1);
    expect(looks).toBeGreaterThan(300);
  });
});

describe('a run', () => {
  test('depends only on its seed', async () => {
    const digests: string[] = [];
    for (const seed of [firstSeed, firstSeed, firstSeed + 1]) {
      const { made } = await runWithFaults(seed);
      digests.push(made.world.digest());
    }
    expect(digests[1]).toBe(digests[0]);
    expect(digests[2]).not.toBe(digests[0]);
  });

  test('with only default choices has no problems', async () => {
    const made = cluster({ decisions: listedDecisions([]), profile: calmProfile });
    await made.elected();
    expect(await made.world.time.runFor(made.put('n1', 'x', 1))).toBe(true);
    expect(made.world.time.nowUs).toBeLessThan(2_000_000);
  });
});
