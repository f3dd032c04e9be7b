import { expect, it } from 'vitest';
import { parseTrigger, type Trigger, triggerText } from './trigger.ts';

it.each<[Trigger, string]>([
  [{ when: 'after', node: 'n1', event: 'vote', to: 'n2' }, 'right after n1 sends a vote request to n2'],
  [{ when: 'before', node: 'n1', event: 'sync' }, 'right before n1 syncs'],
  [{ when: 'after', node: 'n3', event: 'reply' }, 'right after n3 sends a reply to a client'],
])('%j reads "%s"', (trigger, text) => {
  expect(parseTrigger(trigger)).toEqual(trigger);
  expect(triggerText(trigger)).toBe(text);
});

it.each([
  'after',
  { when: 'during', node: 'n1', event: 'vote' },
  { when: 'after', event: 'vote' },
  { when: 'after', node: 'n1', event: 'ballot' },
  { when: 'after', node: 'n1', event: 'sync', to: 'n2' },
  { when: 'after', node: 'n1', event: 'vote', peer: 'n2' },
])('%j is not a trigger', (value) => {
  expect(parseTrigger(JSON.parse(JSON.stringify(value)))).toBeUndefined();
});
