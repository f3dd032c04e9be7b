import { expect, test } from 'vitest';
import { type DoneStep, scenarioSource } from './session-scenario.ts';

function step(verb: string, node: string, atMs: number, more: Partial<DoneStep> = {}): DoneStep {
  const args = [{ names: [node], isList: false }, ...(more.args ?? [])];
  return { verb, kind: 'fault', startMs: atMs, endMs: atMs, ...more, args };
}

const sourceOf = (...steps: readonly DoneStep[]): string =>
  scenarioSource({ steps, options: { nodes: 5 }, areNodesAlike: true });

test('names nodes by their roles, and keeps only the first seconds after a fault', () => {
  const source = sourceOf(
    step('kill', 'n5', 60_000),
    step('cut', 'n1', 61_000, { leader: 'n1' }),
    step('write', 'n2', 64_000, { kind: 'call', args: [{ json: 'x' }, { json: 2 }] }),
    step('delete', 'n1', 3_600_000, { kind: 'call', args: [{ json: '"); exit("' }] }),
    step('start', 'n5', 7_200_000),
  );
  expect(source).toBe(String.raw`export const options = { nodes: 5 };

export async function scenario({ kill, sleep, leader, cut, nodes, write, delete: deleteKey, start }) {
  await kill("n5");
  await sleep(1000);
  const leader1 = await leader();
  await cut(leader1);
  await sleep(3000);
  const follower1 = nodes.find((node) => !["n5", leader1].includes(node));
  await write(follower1, "x", 2);
  await sleep(2000);
  await deleteKey(leader1, "\"); exit(\"");
  await start("n5");
}
`);
});

test('gives a long session enough time', () => {
  expect(sourceOf(step('kill', 'n1', 0, { endMs: 200_000 }))).toContain('timeLimitMs: 360000');
});
