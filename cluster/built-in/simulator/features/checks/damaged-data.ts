// A node whose data is damaged, lost or outdated must not take part, because its votes and acknowledgements could contradict those
// that it has forgotten.

import { checkedText } from '../../../server/storage/data-directory.ts';
import type { Machine } from '../../world/machine.ts';
import type { CheckedCluster } from '../checked-cluster.ts';
import { type Files, filesOf, restore } from '../data-files.ts';
import { ensure, ensureEqual, type FeatureCheck } from '../feature-check.ts';
import { addition, change } from './membership.ts';

export const lostData = /its data is lost; remove the node and add it again$/;
/** One line that names a file or the directory, and no stack trace. */
const namesPath = /^fatal: \/data.*$/;

function lastSegmentOf({ disk }: Machine): string | undefined {
  return disk.paths.findLast((path) => path.endsWith('.seg'));
}

/** Leaves a snapshot and several segments, of which the last has more than one record. */
async function writeEachKindOfFile(cluster: CheckedCluster, machine: Machine): Promise<void> {
  for (let n = 0; n < 8; n++) await cluster.fill(1);
  await cluster.settle();
  for (const node of cluster.nodes) await cluster.api.succeeds(node, ['POST /snapshot', { keepEntries: 0 }]);
  for (let n = 0; n < 6; n++) await cluster.fill(1);
  const extendsSegment = async (): Promise<boolean> => {
    const before = lastSegmentOf(machine);
    await cluster.fill(1);
    return lastSegmentOf(machine) === before;
  };
  await cluster.waitFor(extendsSegment, 'no segment got a second record');
}

async function refusesDamage(cluster: CheckedCluster): Promise<void> {
  const { world, random, nodes } = cluster;
  const machine = world.machine('n1');
  await writeEachKindOfFile(cluster, machine);
  cluster.kill(...nodes);
  const [intact, foreign] = [filesOf(machine), filesOf(world.machine('n2'))];
  const ensureRefused = async (what: string, files: Files, ...flags: readonly string[]): Promise<void> => {
    cluster.note(`n1 starts with ${what}`);
    restore(machine, files);
    cluster.startAmong(nodes, 'n1', ...flags);
    await cluster.awaitExit('n1', 1, namesPath);
  };
  const without = (ending: RegExp): Files => new Map([...intact].filter(([path]) => !ending.test(path)));
  const lastSegment = lastSegmentOf(machine);
  for (const [path, bytes] of without(/\.tmp$/)) {
    const replaced = (contents: Buffer): Files => new Map(intact).set(path, contents);
    const length = bytes.findLastIndex((byte) => byte !== 0);
    // The steps are shorter than a record's header.
    for (let offset = random.integer(8); offset < length; offset += 1 + random.integer(15)) {
      const flipped = Buffer.from(bytes);
      flipped.writeUInt8(bytes.readUInt8(offset) ^ (1 << random.integer(8)), offset);
      await ensureRefused(`a flipped bit at offset ${offset} of ${path}`, replaced(flipped));
      ensure(machine.disk.contents(path).equals(flipped), `n1 changed the damaged file ${path}`);
      // A shortened log looks like a torn write, unless it has lost its first record.
      if (path !== lastSegment || offset < 48)
        await ensureRefused(`only ${offset} bytes of ${path}`, replaced(bytes.subarray(0, offset)));
    }
    const other = foreign.get(path);
    if (other !== undefined && !path.endsWith('peers.json'))
      await ensureRefused(`n2's ${path}`, replaced(other));
  }
  for (const missing of [/\.snap$/, /\.seg$/, /identity/, /identity|\.seg$/])
    await ensureRefused(`no file that matches ${missing}`, without(missing));
  await ensureRefused('a log of format 1', new Map([['/data/raft.log', Buffer.alloc(1)]]));
  await ensureRefused("another cluster's name", intact, '--cluster=other');
  await ensureRefused('an empty directory', new Map(), '--require-data');
  restore(machine, intact);
  cluster.start(...nodes);
  await cluster.settle();
}

async function checksFormat(cluster: CheckedCluster): Promise<void> {
  const { disk } = cluster.world.machine('n1');
  const path = '/data/identity.json';
  const readIdentity = (): Record<string, unknown> => JSON.parse(disk.contents(path).toString());
  const { format, cluster: name, id, incarnation } = readIdentity();
  const startWith = (text: string): void => {
    cluster.kill('n1');
    cluster.note(`n1 starts with the identity ${text.trim()}`);
    disk.replace(path, Buffer.from(text));
    cluster.start('n1');
  };
  const older = [
    `${JSON.stringify({ format: 2, cluster: name, id })}\n`,
    checkedText({ format: 3, cluster: name, id, incarnation }),
  ];
  for (const text of older) {
    startWith(text);
    await cluster.api.succeeds('n1', ['GET /registers/settled'], { value: true });
    ensureEqual('the format after the upgrade', readIdentity()['format'], format);
  }
  startWith(checkedText({ format: 99, cluster: name, id, incarnation }));
  await cluster.awaitExit('n1', 1, namesPath);
}

/** Removes a node that is down, and adds it again without its data. */
async function replace(cluster: CheckedCluster, node: string): Promise<void> {
  const { api } = cluster;
  const { leader } = cluster.roles();
  await api.succeeds(leader, change({ remove: node }));
  cluster.world.machine(node).wipe();
  await api.succeeds(leader, addition(cluster, node));
  cluster.start(node);
  await api.succeeds(leader, change({ promote: node }));
  await cluster.pass(2_500);
  await api.succeeds(leader, ['POST /transfer', { to: node }]);
  await cluster.settle();
  await cluster.transfer();
}

/** The peers must remember their refusal after a restart. */
async function ensureTurnedAway(cluster: CheckedCluster, node: string): Promise<void> {
  const peers = cluster.nodes.filter((name) => name !== node);
  cluster.start(node);
  await cluster.awaitExit(node, 1, lostData);
  cluster.powerOff(...peers);
  cluster.start(...peers, node);
  await cluster.awaitExit(node, 1, lostData);
  await cluster.settle(peers);
}

async function refusesEmptyNode(cluster: CheckedCluster): Promise<void> {
  const node = cluster.anyNode();
  await cluster.fill(30);
  cluster.kill(node);
  cluster.world.machine(node).wipe();
  await ensureTurnedAway(cluster, node);
  await replace(cluster, node);
  await cluster.api.succeeds(node, ['GET /registers/fill-0'], { value: 1 });
}

async function refusesOlderCopy(cluster: CheckedCluster): Promise<void> {
  const { follower } = cluster.roles();
  const machine = cluster.world.machine(follower);
  // In the second round, it is a member that was added.
  for (let round = 0; round < 2; round++) {
    await cluster.settle();
    const backup = filesOf(machine);
    await cluster.fill(20);
    await cluster.pass(200);
    cluster.kill(follower);
    restore(machine, backup);
    await ensureTurnedAway(cluster, follower);
    await replace(cluster, follower);
  }
}

export const damagedDataChecks: readonly FeatureCheck[] = [
  { claim: 'a node upgrades an older data format, and refuses a newer one', nodes: 1, run: checksFormat },
  {
    claim: 'a node refuses to start on damaged files',
    nodes: 2,
    flags: ['--segment-bytes=512'],
    run: refusesDamage,
  },
  {
    claim: 'a node without its data is refused until it is added again',
    flags: ['--snapshot-every=20'],
    run: refusesEmptyNode,
  },
  {
    claim: 'a node with an older copy of its data is refused until it is added again',
    run: refusesOlderCopy,
  },
];
