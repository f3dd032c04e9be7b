import { expect, it } from 'vitest';
import { parseJsonc } from '../config/parse-jsonc.ts';
import { findingText, parseFinding } from './saved-finding.ts';

const text = `{
  "format": 2,
  "violation": "cut n1 from n2 and n3 while n1 leads, write at n3, read at n1: a stale read",
  "kinds": [ "stale-read" ],
  "failedOn": "2026-12-22",
  "test": "faultline test register --env sim --system ./my-store.mjs --nodes 3 --concurrency 1n --rate 50",
  "seed": 5,
  "tries": 20,
  "nodes": [ "n1", "n2", "n3" ],
  "faults": [ "partition" ],
  "lengthMs": 1887,
  "calls": [
    { "atMs": 884, "tookMs": 2, "f": "start-partition", "value": "leader" },
    { "atMs": 1886, "tookMs": 1, "f": "stop-partition" }
  ]
}
`;

const parse = (content: string) => parseFinding(parseJsonc(content, 'x.json'), 'x.json');

it('a finding is written as it was read', () => {
  const finding = parse(text);
  expect(finding).toMatchObject({ seed: 5, calls: [{ f: 'start-partition', value: 'leader' }, {}] });
  expect(findingText(finding)).toBe(text);
  const without = { ...finding, calls: [] };
  expect(parse(findingText(without))).toEqual(without);
});

it.each([
  ['"seed": 5', '"seed": -5', /^x\.json: seed: /],
  ['"format": 2', '"format": 3', /^x\.json: has format 3, which needs a newer version of Faultline$/],
  ['"faultline test', '"rm', /^x\.json: test: /],
  ['{', '', /^x\.json: is not JSON: /],
  ['"tries"', '"trys"', /^x\.json: the file: unknown field 'trys'; /],
])('an error names the file and the member: %s as %s', (before, after, message) => {
  expect(() => parse(text.replace(before, after))).toThrow(message);
});
