import { expect, it } from 'vitest';
import { type Address, formatAddress, parseAddress } from '../address.ts';

it.each<[string, Address]>([
  ['', {}],
  ['#faults', { at: 'faults' }],
  ['#op=8123', { op: 8123 }],
  ['#op=8123&view=key&t=all', { op: 8123, isKeyView: true, range: 'all' }],
  ['#t=12.4-13.1&rows=key', { range: { from: 12_400_000, to: 13_100_000 }, rows: 'key' }],
  ['#op=5&find=f%3Acas+a%26b', { op: 5, find: 'f:cas a&b' }],
  ['#op=5&violation=2&row=1&at=logs', { op: 5, violation: 1, firstRow: 0, at: 'logs' }],
  ['#node=n3&log=%23a%3D100%25', { logNode: 'n3', logSearch: '#a=100%' }],
  ['#open=keys+faults.1&closed=logs.1', { open: ['keys', 'faults.1'], closed: ['logs.1'] }],
])('"%s" is parsed and formatted consistently', (text, address) => {
  expect(parseAddress(text)).toStrictEqual(address);
  expect(formatAddress(address)).toBe(text);
});

it('invalid parts are ignored, and defaults are omitted', () => {
  expect(parseAddress('#op=x&t=5-4&rows=cow&row=0&violation=1.5&view=%')).toStrictEqual({});
  expect(parseAddress('#op=&t=1-Infinity&row=-3')).toStrictEqual({});
  expect(formatAddress({ rows: 'thread', find: '', violation: 0, open: [] })).toBe('');
  expect(formatAddress({ op: 3, at: 'timeline' })).toBe('#op=3');
});
