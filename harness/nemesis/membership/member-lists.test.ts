import { expect, it } from 'vitest';
import { areAgreed } from './member-lists.ts';

/** `a:abc b:ab` says that a lists a, b and c, and b lists a and b. */
const lists = (text: string) =>
  Object.fromEntries(text.split(' ').map((each) => [each[0], each.slice(2).split('')]));

it.each([
  ['a:abc b:abc c:abc', 'abc', true, 'all lists are complete'],
  ['a:abc b:abc', 'abc', true, 'one node does not answer'],
  ['a:ab b:ab c:abc', 'a', true, 'a removed node has not learned of its removal'],
  ['a:ab b:ab c:', 'ab', true, 'a removed node lists nothing'],
  ['a:ab b:abc c:abc', 'a', false, 'a deposed leader has kept its uncommitted removal'],
  ['a:abc b:abc c:c', 'abc', false, 'a node takes itself for the whole cluster'],
  ['a:abc b:abc c:ab', 'abc', false, 'a node has forgotten its own join'],
  ['a:abc b:abc c:', 'abc', false, 'a node has forgotten all members'],
  ['a:ab b:ab c:ab', 'abc', false, 'all have lost a member that was never removed'],
  ['b: c:', '', false, 'no node lists any member'],
])('%s with the certain members "%s" is %s: %s', (text, certain, isAgreed) => {
  expect(areAgreed(lists(text), certain.split(''))).toBe(isAgreed);
});
