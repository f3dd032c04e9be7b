import { describe, expect, it } from 'vitest';
import type { Op, Outcome } from '../checkers/history/operation.ts';
import type { Json } from '../checkers/json.ts';
import { isDeletableKey } from '../checkers/objects/register/deleted-keys.ts';
import { isWriteOnceKey } from '../checkers/objects/register/write-once-keys.ts';
import { pipe, wrapper } from '../harness/generator/generator.ts';
import { informed, limit } from '../harness/generator/order.ts';
import { simulate } from '../harness/generator/simulate.ts';
import { onClients } from '../harness/generator/threads.ts';
import { stagger } from '../harness/generator/timing.ts';
import { registerWorkload } from './register.ts';
import { smallestSize, type WorkloadSize } from './registry.ts';

const [nodes, threads, calls] = [3, 6, 3_000];
const nodeOf = ({ process }: Op): number => Number(process) % nodes;
const error = { code: 'refused' };

/** The completions of a run on a correct store. `override` may replace an outcome. */
function run(
  override: (call: Op) => Outcome | undefined = () => undefined,
  size: Partial<WorkloadSize> = {},
  answeredBy = nodeOf,
) {
  const { generator, readBacks = [] } = registerWorkload({
    ...smallestSize,
    nodes,
    concurrency: threads,
    opsPerKey: 200,
    calls: ['read', 'write'],
    hasWriteOnceKeys: true,
    hasDeletes: true,
    ...size,
  });
  const stored = new Map<Op['key'], Json | undefined>();
  function apply({ f, key, value }: Op): Outcome {
    if (f !== 'read') stored.set(key, value);
    const result = stored.get(key);
    return { type: 'ok', ...(result !== undefined && { value: result }) };
  }
  const traffic = pipe(generator, stagger(10, smallestSize.stream), limit(calls));
  const withNodes = wrapper(undefined, {
    next: (self, context) => self.pass(self.inner.next(context)),
    update: (self, context, event) =>
      self.around(self.inner.update(context, { ...event, node: `n${answeredBy(event)}` })),
  });
  const ops = simulate(
    pipe(readBacks.map(({ reads }) => reads).reduce(informed, traffic), onClients, withNodes),
    {
      threads,
      maxOps: Infinity,
      reply: (call) => ({ afterNanos: 1e6, outcome: override(call) ?? apply(call) }),
    },
  ).filter(({ type }) => type !== 'invoke');
  const during = ops.slice(0, calls);
  return { during, atEnd: ops.slice(calls), deleted: keysOf(during.filter(({ f }) => f === 'delete')) };
}

const keysOf = (ops: readonly Op[]) => ops.map(({ key }) => key);

/** The distinct sequences of changes that keys have had, without those that failed. */
function livesOf(ops: readonly Op[]): ReadonlySet<string> {
  const changes = ops.filter(({ f, key, type }) => isDeletableKey(key) && f !== 'read' && type !== 'fail');
  return new Set(
    [...Map.groupBy(changes, ({ key }) => key).values()].map((own) => own.map(({ f }) => f).join()),
  );
}

describe('deleted keys', () => {
  const { during, atEnd, deleted } = run();
  const lives = new Set(['write', 'write,delete', 'write,delete,write']);

  it('stay deleted, or are written once more', () => {
    expect(livesOf(during)).toEqual(lives);
  });

  it.each(['fail', 'info'] as const)('get no second delete or first write after the outcome %s', (type) => {
    let count = 0;
    const flaky = run(({ f, key }) =>
      isDeletableKey(key) && f !== 'read' && ++count % 3 === 0 ? { type, error } : undefined,
    );
    expect(flaky.during).toContainEqual(expect.objectContaining({ f: 'delete', type }));
    expect(livesOf(flaky.during)).toEqual(lives);
  });

  it('are read on every node throughout the run', () => {
    for (let from = 0; from < calls; from += 500) {
      const reads = during
        .slice(from, from + 500)
        .filter(({ f, key }) => f === 'read' && deleted.includes(key));
      expect(new Set(reads.map(nodeOf)).size).toBe(nodes);
    }
  });

  it('are all read on every node at the end, however many are absent', () => {
    expect(deleted.length).toBeGreaterThan(30);
    for (let node = 0; node < nodes; node++)
      expect(keysOf(atEnd.filter((op) => nodeOf(op) === node))).toEqual(expect.arrayContaining(deleted));
    expect(keysOf(atEnd)).toEqual(expect.arrayContaining(keysOf(during).filter(isWriteOnceKey)));
  });

  it.each<[string, (call: Op) => Outcome | undefined]>([
    ['refuse', (call) => (nodeOf(call) === 2 ? undefined : { type: 'fail', error })],
    ['redirect', () => undefined],
  ])('are read about once at the end if followers %s reads', (_, answer) => {
    const led = run(
      (call) => (call.f === 'read' && isDeletableKey(call.key) ? answer(call) : undefined),
      {},
      () => 2,
    );
    const reads = led.atEnd.filter(({ key }) => isDeletableKey(key));
    expect(keysOf(reads.filter(({ type }) => type === 'ok'))).toEqual(expect.arrayContaining(led.deleted));
    expect(reads.length).toBeLessThan(new Set(keysOf(reads)).size + 10);
  });

  it.each([{ hasDeletes: false }, { allowsStale: true }])('do not exist with %o', (size) => {
    expect(keysOf(run(undefined, size).during).filter(isDeletableKey)).toEqual([]);
  });
});
