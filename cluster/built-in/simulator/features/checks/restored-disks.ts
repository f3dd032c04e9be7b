// The decision table of the leader's test for lost entries (`hasForgotten` in raft/rules.ts). A follower refuses an append whose
// previous entry it lacks. The leader must tell from the refusal whether the follower has lost what it had acknowledged.

import { raftMessageOf } from '../../world/network/frames.ts';
import type { CheckedCluster } from '../checked-cluster.ts';
import { type Files, filesOf, restore } from '../data-files.ts';
import { ensure, type FeatureCheck } from '../feature-check.ts';
import { lostData } from './damaged-data.ts';

/** A follower, and the files with which it will restart. */
interface Backup {
  readonly node: string;
  readonly files: Files;
}

type TakeBackup = (cluster: CheckedCluster) => Promise<Backup>;
/** What the leader does while the follower is down. */
type Absence = (cluster: CheckedCluster) => Promise<void>;

/** Longer than a refused node takes to exit. */
const refusalMs = 3_000;

function behindBy(entries: number): TakeBackup {
  return async (cluster) => {
    const { follower } = cluster.roles();
    await cluster.pass(100);
    const files = filesOf(cluster.world.machine(follower));
    await cluster.fill(entries);
    return { node: follower, files };
  };
}

/** Leaves a deposed leader that is cut off, with more uncommitted entries than its successor will write. */
async function strandEntries(cluster: CheckedCluster): Promise<Backup & { readonly heal: () => void }> {
  const { leader, follower, other } = cluster.roles();
  const heal = cluster.cutOff(leader);
  await cluster.api.attemptMany(leader, 30, () => ['PUT /registers/stranded', 1]);
  await cluster.settle([follower, other]);
  return { node: leader, files: filesOf(cluster.world.machine(leader)), heal };
}

/** The copy is longer than the leader's log, but has other entries in place of the acknowledged ones. */
async function conflicting(cluster: CheckedCluster): Promise<Backup> {
  const { heal, ...backup } = await strandEntries(cluster);
  heal();
  await cluster.api.eventuallySucceeds(backup.node, ['GET /registers/settled']);
  return backup;
}

const idles: Absence = (cluster) => cluster.pass(100);

/** The next append follows an entry that the follower has not acknowledged. */
const writes: Absence = (cluster) => cluster.fill(1);

/** The leader can no longer go back to the last acknowledged entry, so the first refusal must do. */
const compacts: Absence = async (cluster) => {
  await cluster.fill(1);
  await cluster.api.succeeds(cluster.roles().leader, ['POST /snapshot', { keepEntries: 0 }]);
};

async function restartWith(
  cluster: CheckedCluster,
  takeBackup: TakeBackup,
  absence: Absence,
): Promise<string> {
  const { node, files } = await takeBackup(cluster);
  // The leader gets the node's last acknowledgement.
  await cluster.pass(200);
  cluster.kill(node);
  await absence(cluster);
  cluster.note(`${node} restarts with a copy of its data`);
  restore(cluster.world.machine(node), files);
  cluster.start(node);
  return node;
}

async function ensureAllStay(cluster: CheckedCluster): Promise<void> {
  await cluster.pass(refusalMs);
  await cluster.settle();
}

function refused(takeBackup: TakeBackup, absence: Absence): FeatureCheck['run'] {
  return async (cluster) => cluster.awaitExit(await restartWith(cluster, takeBackup, absence), 1, lostData);
}

function accepted(takeBackup: TakeBackup, absence: Absence): FeatureCheck['run'] {
  return async (cluster) => {
    await restartWith(cluster, takeBackup, absence);
    await ensureAllStay(cluster);
  };
}

/** The conflict is after the last acknowledged entry. */
async function acceptsDeposedLeader(cluster: CheckedCluster): Promise<void> {
  const { heal } = await strandEntries(cluster);
  // The next leader's first append follows an entry that conflicts.
  await cluster.transfer();
  heal();
  await ensureAllStay(cluster);
}

/** A refusal arrives after the acknowledgement of the entry that was missing, in the same round or a later one. */
async function ignoresLateRefusals(cluster: CheckedCluster): Promise<void> {
  const { world } = cluster;
  const { follower } = cluster.roles();
  let [appends, refusals] = [0, 0];
  world.network.adversary = ({ to }, frame) => {
    const message = raftMessageOf(frame);
    if (message?.kind === 'refused') return { delayUs: ++refusals % 2 === 0 ? 20_000 : 120_000 };
    const hasEntries = to === follower && message?.kind === 'append' && message.entries.length > 0;
    if (!hasEntries || ++appends % 4 !== 0) return 'pass';
    // A heartbeat overtakes the longer delay, however slowly the leader sends its entries.
    return { delayUs: appends % 20 === 0 ? 70_000 : 10_000 };
  };
  for (let n = 0; n < 60; n++) await cluster.fill(1);
  await ensureAllStay(cluster);
  ensure(refusals > 0, `${follower} refused no append`);
}

const lossScripts = [
  ...[idles, writes, compacts].flatMap((absence) =>
    [1, 20].map((count) => refused(behindBy(count), absence)),
  ),
  ...[idles, writes].map((absence) => refused(conflicting, absence)),
];
const noLossScripts = [
  ...[writes, compacts].map((absence) => accepted(behindBy(0), absence)),
  acceptsDeposedLeader,
  ignoresLateRefusals,
];

export const restoredDiskChecks: readonly FeatureCheck[] = [
  ...lossScripts.map((run) => ({ claim: 'a follower that lacks an acknowledged entry is refused', run })),
  ...noLossScripts.map((run) => ({ claim: 'a follower that has all acknowledged entries stays', run })),
];
