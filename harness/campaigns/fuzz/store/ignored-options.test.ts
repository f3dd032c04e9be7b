import { expect, it } from 'vitest';
import { systemWith } from '../../../plan/additions/planned-calls.fixture.ts';
import { ignoredOptionWarnings } from './ignored-options.ts';
import type { StoreSearch } from './search-space.ts';

it.each([
  ['size-search', { maxValueBytes: 900 }],
  ['mixed-deletes', { delete: () => {} }],
])('warns of --without %s only if the opening lacks that addition too', async (name, field) => {
  const warningsWith = (fields: object) => {
    const fixed = {
      environment: 'sim',
      system: systemWith(fields),
      without: [name],
    };
    const search = { fixed, workloads: [{ name: 'register' }], faults: ['kill'] };
    return ignoredOptionWarnings(search as unknown as StoreSearch);
  };
  expect(await warningsWith(field)).toEqual([]);
  expect(await warningsWith({})).toEqual([expect.stringContaining(`--without ${name} has no effect`)]);
});
