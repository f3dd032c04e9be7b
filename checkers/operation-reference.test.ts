import { expect, it } from 'vitest';
import { operationRef, operationRefs, referencedIds, splitAtReferences } from './operation-reference.ts';

it('finds references in any text, and keeps the text around them', () => {
  const text = `${operationRef(7)} precedes 3 others (${operationRefs([12, 9])})`;
  expect(referencedIds(text)).toEqual([7, 12, 9]);
  expect(splitAtReferences(text).join('')).toBe(text);
});

it('does not take a value for a reference', () => {
  const value = JSON.stringify(`a "quoted" ${operationRef(1)}`);
  expect(referencedIds(`the write of ${value} (${operationRef(2)})`)).toEqual([2]);
});
