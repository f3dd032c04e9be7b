import { readFileSync } from 'node:fs';
import { expect, expectTypeOf, it } from 'vitest';
import type { Verbs } from '../api/scenario.ts';
import { basicVerbs, destructuredNames, faultsByVerb } from './verb-names.ts';

it.each<[string, readonly string[] | undefined]>([
  ['async function scenario({ nodes, cut }) { const { a } = b; }', ['nodes', 'cut']],
  ['async ({kill,start})=>{}', ['kill', 'start']],
  ['async scenario({ delete: remove, nodes: [a, ...rest], heal }) {}', ['delete', 'nodes', 'heal']],
  ['async function scenario({\n  cut, // and { pause }\n  /* kill, */ heal,\n}) {}', ['cut', 'heal']],
  ['async function scenario() { f({ kill }); }', []],
  ['async function scenario(verbs) { f({ kill }); }', undefined],
  ['async verbs => f({ kill })', undefined],
  ['async ({ cut, ...others }) => {}', undefined],
])('reads the verbs of %j', (source, names) => {
  expect(destructuredNames(source)).toEqual(names);
});

it("has a verb for each call of an adapter's own fault, and none for a storm", () => {
  const verbs = faultsByVerb(['drop-cache']);
  expect([verbs.get('startDropCache'), verbs.get('powerOn'), verbs.get('cut')]).toEqual([
    'drop-cache',
    'power',
    'partition',
  ]);
  expect(verbs.has('startStorm')).toBe(false);
  expectTypeOf<Verbs>().toHaveProperty('powerOn');
});

it('has every verb in the reference', () => {
  const reference = readFileSync(new URL('../../docs/reference/scenarios.md', import.meta.url), 'utf8');
  const verbs = [...basicVerbs, ...faultsByVerb([]).keys()];
  expect(verbs.filter((verb) => !new RegExp(`\`${verb}[\`(]`).test(reference))).toEqual([]);
});
