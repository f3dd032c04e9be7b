import { expect, it } from 'vitest';
import { makeFault } from '../registry.ts';
import { FakeCluster, never } from '../testdata/fake-cluster.ts';
import type { Triggers } from '../triggers/triggers.ts';

it.each([
  ['reset', [false, true]],
  ['partition', [false, true]],
  ['delay', [false]],
])('whether a %s strikes while a reply is in flight: %j', async (name, expected) => {
  const cluster = new FakeCluster(3);
  const triggers = {
    whyImpossible: () => undefined,
    wait: async () => ({ node: 'n1', to: 'n2' }),
  } as unknown as Triggers;
  const { nemesis } = makeFault(name, { ...cluster.context(), triggers });
  const seen = new Set<boolean>();
  for (let i = 0; i < 12; i++) {
    const { evidence } = await nemesis.invoke({ f: `start-${name}`, value: 'one' }, never);
    seen.add('replyInFlight' in evidence);
    await nemesis.invoke({ f: `stop-${name}` }, never);
  }
  expect(seen).toEqual(new Set(expected));
});
