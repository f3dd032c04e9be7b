import { expect, it } from 'vitest';
import { notShown } from '../../../checkers/checklist.ts';
import { isUndecided } from './is-undecided.ts';

const mutant = notShown({ kind: 'run', name: 'injected bug' }, 'not detected');
const scenario = notShown({ kind: 'check', name: 'scenario' }, 'still waiting');
const harness = notShown({ kind: 'run', name: 'harness' }, 'a fault failed', 'harness-failure');
const other = notShown({ kind: 'check', name: 'stats' }, 'no call succeeded');

it.each([
  ['only missed its mutant', 'unknown', [mutant], false],
  ['left another goal open', 'unknown', [mutant, other], true],
  ['never began', 'harness-failure', undefined, true],
  ['had a violation that left a goal open', 'violation', [other], false],
  ['had a violation, and a step that could not happen', 'violation', [scenario], true],
  ['had a violation, and a fault that failed', 'violation', [harness], true],
] as const)('a run that %s', (_, conclusion, checklist, expected) => {
  expect(isUndecided({ conclusion, violations: [], ...(checklist && { checklist }) })).toBe(expected);
});

it('a crash explains a step that could not happen', () => {
  const violations = [{ shape: 'crashes', sentence: '' }];
  expect(isUndecided({ conclusion: 'violation', violations, checklist: [scenario, harness] })).toBe(false);
});
