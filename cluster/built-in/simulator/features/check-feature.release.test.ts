import { afterEach, expect, test, vi } from 'vitest';
import { Leader } from '../../raft/leader.ts';
import { MembershipChange } from '../../raft/membership-change.ts';
import { FollowerReads } from '../../raft/reads/follower-reads.ts';
import { LeaderReads } from '../../raft/reads/leader-reads.ts';
import { paperRules } from '../../raft/rules.ts';
import { Histogram } from '../../server/histogram.ts';
import { DialedConnection } from '../../server/peers/dialed-connection.ts';
import { KnownPeers } from '../../server/peers/known-peers.ts';
import { Replica } from '../../server/replica.ts';
import { Requests } from '../../server/requests.ts';
import { Server } from '../../server/server.ts';
import { SnapshotTaker } from '../../server/storage/snapshot-taker.ts';
import { Storage } from '../../server/storage/storage.ts';
import { ShardRouter } from '../../sharding/shard-router.ts';
import { Digest } from '../../state-machine/digest.ts';
import { RegisterMap } from '../../state-machine/register.ts';
import { Sessions } from '../../state-machine/sessions.ts';
import { checkFeature, type FeatureName, featureNames } from './check-feature.ts';

const seeds = process.env['FAULTLINE_LONG'] ? 100 : 1;

const sentencesOf = async (name: FeatureName, seed: number) =>
  (await checkFeature(name, seed)).map(({ sentence }) => sentence);

afterEach(() => void vi.restoreAllMocks());

test.each(featureNames)(
  'the register passes the checks of %s',
  { timeout: seeds * 120_000 },
  async (name) => {
    for (let seed = 1; seed <= seeds; seed++)
      expect(await sentencesOf(name, seed), `seed ${seed}`).toEqual([]);
  },
);

const never = new Promise<never>(() => {});

const slips: [FeatureName, string, () => unknown][] = [
  [
    'sharding',
    'the group of the moved shard',
    () => vi.spyOn(ShardRouter.prototype, 'move').mockResolvedValue(undefined),
  ],
  ['commands', 'the answer to GET', () => vi.spyOn(RegisterMap.prototype, 'read').mockReturnValue({})],
  [
    'snapshots',
    "entries after n1's snapshot",
    () => vi.spyOn(SnapshotTaker.prototype, 'begin').mockReturnValue(),
  ],
  [
    'membership',
    'change-pending instead of ok',
    () => vi.spyOn(MembershipChange.prototype, 'request').mockReturnValue('change-pending'),
  ],
  ['leadership', 'consistency=lease', () => vi.spyOn(LeaderReads.prototype, 'forgetLease').mockReturnValue()],
  [
    'damaged data',
    'lacks an acknowledged entry',
    () =>
      vi
        .spyOn(paperRules, 'hasForgotten')
        .mockImplementation(
          ({ round, matchRound, lastIndex = Infinity, match }) => round > matchRound && lastIndex < match,
        ),
  ],
  [
    'damaged data',
    'replays to the same state',
    () => vi.spyOn(Digest.prototype, 'hex', 'get').mockReturnValue('0'.repeat(16)),
  ],
  ['shutdown', 'did not exit', () => vi.spyOn(Requests.prototype, 'drain').mockReturnValue(never)],
  ['shutdown', 'exits', () => vi.spyOn(Storage.prototype, 'close').mockResolvedValue()],
  ['sessions', 'different states', () => vi.spyOn(Sessions.prototype, 'records').mockReturnValue([])],
  ['leadership', 'timeout instead of ok', () => vi.spyOn(Leader.prototype, 'transfer').mockReturnValue()],
  ['durability', 'did not exit', () => vi.spyOn(Replica.prototype, 'fail').mockReturnValue()],
  ['damaged data', 'did not exit', () => vi.spyOn(KnownPeers.prototype, 'refuse').mockReturnValue(undefined)],
  [
    'connections',
    'new connections',
    () => vi.spyOn(DialedConnection.prototype, 'isTo').mockReturnValue(false),
  ],
  [
    'load',
    'timeout instead of ok',
    () => vi.spyOn(FollowerReads.prototype, 'onLeaderMessage').mockReturnValue(),
  ],
  [
    'bad input',
    'ok instead of unknown-node',
    () => vi.spyOn(Server.prototype, 'ask').mockResolvedValue({ kind: 'written' }),
  ],
  [
    'monitoring',
    'the metric disk_syncs_total is 0',
    () => vi.spyOn(Histogram.prototype, 'add').mockReturnValue(),
  ],
];

test.each(slips)('the checks of %s fail a broken register with "%s"', async (name, words, inject) => {
  inject();
  expect(await sentencesOf(name, 1)).toContainEqual(expect.stringContaining(words));
});

test('every feature has a broken register above', () => {
  expect(new Set(slips.map(([name]) => name))).toEqual(new Set(featureNames));
});

test('a seed repeats its failure, step by step', async () => {
  vi.spyOn(Requests.prototype, 'drain').mockReturnValue(never);
  const failures = await checkFeature('shutdown', 7);
  expect(failures[0]?.transcript).toContainEqual(expect.stringContaining('SIGTERM to'));
  expect(await checkFeature('shutdown', 7)).toEqual(failures);
});
