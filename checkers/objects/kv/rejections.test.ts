import { expect, it } from 'vitest';
import { budget } from '../../checker.ts';
import { History, type NewOp } from '../../history/history.ts';
import type { Json } from '../../json.ts';
import { builtInChecker } from '../../registry.ts';

const invoke = (process: number, f: string, key: string, value?: Json) => {
  const call = { process, f, key, ...(value !== undefined && { value }) };
  return {
    begins: { ...call, type: 'invoke' },
    ok: (result: Json) => ({ ...call, type: 'ok', value: result }),
    rejected: { ...call, type: 'fail', error: { code: 'cas-mismatch' } },
  };
};

function check(...ops: object[]) {
  const read = invoke(9, 'get', 'z');
  const all = [read.begins, read.ok({ revision: 0 }), ...ops];
  const history = History.of(all.map((op, time) => ({ ...op, time }) as NewOp));
  return builtInChecker({ checker: 'kv' }, { threads: 0 }).check(history, budget({}));
}

const put = invoke(0, 'put', 'a', 1);
const remove = invoke(1, 'delete', 'a');
const other = invoke(2, 'put', 'b', 2);
const create = invoke(3, 'create', 'a', 3);

/** The delete overlaps the create, so only the other key's revision shows that it came first. */
const staleCreate = (deletedAt: number, otherAt: number) => [
  put.begins,
  put.ok({ revision: 1 }),
  remove.begins,
  other.begins,
  other.ok({ revision: otherAt }),
  create.begins,
  create.rejected,
  remove.ok({ deleted: true, revision: deletedAt }),
];

it("finds a rejection that another key's revision shows to be stale", async () => {
  const { validity, summary, counterexamples } = await check(...staleCreate(2, 3));
  expect(validity).toBe('invalid');
  expect(summary).toBe('spurious rejection: the create of a by process 3 was rejected, though a was absent');
  expect(counterexamples?.[0]?.operations.map(({ process }) => process)).toEqual([1, 2, 3]);
  expect((await check(...staleCreate(3, 2))).validity).toBe('valid');
});

it('accepts that rejection if a write with an unknown outcome can explain it', async () => {
  expect((await check(invoke(4, 'put', 'a', 4).begins, ...staleCreate(2, 3))).validity).toBe('valid');
});

it('finds a rejection that only a later write explains', async () => {
  const earlyCreate = (putAt: number, otherAt: number) => [
    put.begins,
    create.begins,
    create.rejected,
    other.begins,
    other.ok({ revision: otherAt }),
    put.ok({ revision: putAt }),
  ];
  const { validity, counterexamples } = await check(...earlyCreate(2, 1));
  expect(validity).toBe('invalid');
  expect(counterexamples?.[0]?.because).toEqual([
    'the put of 1 to a at revision 2 came too late: process 2 began after the rejection, and returned revision 1',
  ]);
  expect((await check(...earlyCreate(1, 2))).validity).toBe('valid');
});
