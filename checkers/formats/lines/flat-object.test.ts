import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { canonicalJson } from '../../json.ts';
import { canonicalFlatObject } from './flat-object.ts';

it('gives the canonical text of a flat object', async () => {
  const values = fc.oneof(fc.nat(), fc.constantFrom(null, true, '', 'a/b-1'));
  const objects = fc.dictionary(fc.stringMatching(/^[aB_019]{1,3}$/), values, { minKeys: 1, maxKeys: 8 });
  await fc.assert(
    fc.property(objects, fc.constantFrom('$&', '$& '), (object, spacing) => {
      expect(canonicalFlatObject(JSON.stringify(object).replaceAll(/[:,]/g, spacing))).toBe(
        canonicalJson(object),
      );
    }),
    { seed: 1 },
  );
});

it.each([
  '{"a":1,"b":2,"a":3}',
  '{"a":01}',
  '{"a":1.0}',
  '{"a":9007199254740993}',
  '{"a":"x, y"}',
  '{"a":{}}',
  '{"a":1,}',
])('leaves %s to the parser', (text) => expect(canonicalFlatObject(text)).toBeUndefined());
