import { expect, it } from 'vitest';
import { describeCut, describeFaultStep } from './describe-faults.ts';

it.each([
  ['kill', ['n1', 'n2'], 'nemesis: kill n1, n2'],
  ['stop-delay', undefined, 'nemesis: stop-delay'],
  ['crash-loop', 'primaries', 'nemesis: crash-loop the leader'],
  ['bump-clock', { targets: ['n1'], byMs: 4 }, 'nemesis: bump-clock n1 (byMs 4)'],
] as const)('the nemesis step %s %j is described', (f, value, text) => {
  expect(describeFaultStep({ f, ...(value !== undefined && { value }) })).toBe(text);
});

it.each([
  [{}, 'partition healed'],
  [{ n2: ['n1', 'n3'], n1: ['n2'], n3: ['n2'] }, 'partition between n2 and n1, n3'],
  [{ n1: ['n2'] }, 'messages from n2 to n1 are lost'],
  [
    { n1: ['n2'], n2: ['n1', 'n3'], n3: ['n2'], n4: ['n1'] },
    'messages from n2 to n1, n3 are lost; messages from n1, n3 to n2 are lost; messages from n1 to n4 are lost',
  ],
])('the partition %j is described', (unheard, text) => {
  expect(describeCut(new Map(Object.entries(unheard)))).toBe(text);
});
