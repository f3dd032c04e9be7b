import { describe, expect, test } from 'vitest';
import { encodeFrame } from '../../../server/peers/frames.ts';
import { type NetworkProfile } from '../profile.ts';
import { linesOf, raftFrame, toB } from './virtual-network.fixture.ts';

describe('frames between machines', () => {
  /** Sends 300 frames, and returns the numbers of those that arrive, in the order of their arrival. */
  async function arrived(network: Partial<NetworkProfile>, others = false): Promise<readonly number[]> {
    const lines = linesOf(network);
    await lines.pass(20);
    for (let n = 0; n < 300; n++) {
      lines.line?.write(others ? encodeFrame({ kind: 'forward', n }) : raftFrame(n));
      await lines.pass(2);
    }
    await lines.pass(2_000);
    return lines.notes.slice(1).map((note) => (JSON.parse(note) as { n: number }).n);
  }
  const all = Array.from({ length: 300 }, (_, n) => n);
  const sorted = (numbers: readonly number[]): readonly number[] => [...numbers].sort((a, b) => a - b);

  test('may be lost', async () => {
    const numbers = await arrived({ dropProbability: 0.2 });
    expect(numbers.length).toBeGreaterThan(200);
    expect(numbers.length).toBeLessThan(280);
    expect(numbers).toEqual(sorted(numbers));
  });

  test('may arrive twice', async () => {
    const numbers = await arrived({ duplicateProbability: 0.2 });
    expect(new Set(numbers)).toEqual(new Set(all));
    expect(numbers.length).toBeGreaterThan(320);
  });

  test('may overtake each other', async () => {
    const numbers = await arrived({ reorderProbability: 0.2 });
    expect(sorted(numbers)).toEqual(all);
    expect(numbers).not.toEqual(all);
  });

  test('are always delivered in order if they are not of Raft, because a forwarded request must not arrive twice', async () => {
    const oddities = { dropProbability: 0.3, duplicateProbability: 0.3, reorderProbability: 0.3 };
    expect(await arrived(oddities, true)).toEqual(all);
  });

  test('are reported to observers when they leave and arrive, without an effect on the run', async () => {
    const run = async (observe: boolean): Promise<readonly [string, readonly string[]]> => {
      const lines = linesOf({ dropProbability: 0.3 });
      const seen: string[] = [];
      if (observe) {
        lines.world.network.observe(({ from, to }, frame, phase) => {
          seen.push(`${from}→${to} ${frame.n} ${JSON.stringify(frame.payload())} ${phase}`);
        });
      }
      await lines.pass(20);
      lines.line?.write(Buffer.concat([0, 1, 2, 3].map(raftFrame)));
      await lines.pass(100);
      return [lines.world.digest(), seen];
    };
    const [digest, seen] = await run(true);
    expect((await run(false))[0]).toBe(digest);
    expect(seen[0]).toBe('a→b 0 {"kind":"raft","n":0} sent');
    expect(seen.filter((line) => line.endsWith('sent'))).toHaveLength(4);
    expect(seen.filter((line) => line.endsWith('delivered')).length).toBeLessThanOrEqual(4);
  });

  test('a node that is killed when a frame leaves has sent this frame, and no later one', async () => {
    const lines = linesOf();
    await lines.pass(20);
    lines.world.network.observe((_, frame, phase) => {
      if (phase === 'sent' && frame.n === 1) lines.world.machine('a').kill();
    });
    lines.line?.write(Buffer.concat([0, 1, 2].map(raftFrame)));
    await lines.pass(100);
    expect(lines.notes).toEqual([
      'a open',
      '{"kind":"raft","n":0}',
      '{"kind":"raft","n":1}',
      'b closed: ECONNRESET',
    ]);
  });

  test('an adversary decides what happens to each frame', async () => {
    const lines = linesOf();
    await lines.pass(20);
    lines.world.network.adversary = (link, frame) => {
      expect(link).toMatchObject(toB);
      return frame.n === 0 ? { delayUs: 50_000 } : frame.n === 1 ? 'drop' : 'pass';
    };
    lines.line?.write(Buffer.concat([0, 1, 2].map(raftFrame)));
    await lines.pass(100);
    expect(lines.notes).toEqual(['a open', '{"kind":"raft","n":2}', '{"kind":"raft","n":0}']);
  });
});
