import { expect, it } from 'vitest';
import { budget, type Validity } from '../../../../../checkers/checker.ts';
import { History } from '../../../../../checkers/history/history.ts';
import { checkedByRules, rulesPrefix } from './checked-rules.ts';

const checked = async (validity: Validity, broken: string | undefined) => {
  const checker = { name: 'linearizable', check: async () => ({ validity, summary: 'what clients saw' }) };
  const checking = checkedByRules(checker, () => (broken === undefined ? undefined : { summary: broken }));
  return checking.check(History.of([]), budget({}));
};

it('a broken rule makes a run invalid although clients observed no violation', async () => {
  expect(await checked('valid', 'n1 votes twice')).toMatchObject({
    validity: 'invalid',
    summary: `${rulesPrefix}n1 votes twice`,
  });
  expect((await checked('unknown', undefined)).validity).toBe('unknown');
  expect((await checked('invalid', 'n1 votes twice')).summary).toBe('what clients saw');
});
