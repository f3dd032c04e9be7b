import { describe, expect, it } from 'vitest';
import type { Store } from './adapter.ts';
import { adapterSoftware } from './adapter-images.ts';

function imagesByVersion(fields: Partial<Store>, override?: string) {
  const { versions, imageOf } = adapterSoftware({ name: 'db', ...fields }, '/adapter', override);
  return (versions.length === 0 ? [''] : versions)
    .map((version) => `${version}=${imageOf(version)}`)
    .join(' ');
}

describe('the image of each version', () => {
  it.each<[Partial<Store>, string | undefined, string]>([
    [{ image: 'db:1' }, undefined, '=db:1'],
    [{ image: './db.tar' }, undefined, '=/adapter/db.tar'],
    [{ image: 'db:1' }, 'db:pr', '=db:pr'],
    [{ packages: ['db'] }, 'db:pr', '=db:pr'],
    [{ image: 'host:5000/db', versions: ['1', '2'] }, undefined, '1=host:5000/db:1 2=host:5000/db:2'],
    [{ image: 'db:2', versions: ['1', '2'] }, undefined, '1=db:1 2=db:2'],
    [{ image: 'db:dev', versions: ['1'] }, undefined, '1=db:1 dev=db:dev'],
    [{ versions: ['old:1', './2.tar'] }, undefined, '1=old:1 2=/adapter/2.tar'],
    [{ image: 'db', versions: ['1', 'next'] }, 'ci/db:pr', '1=db:1 next=ci/db:pr'],
    [{ versions: ['1', '2'] }, undefined, '1=undefined 2=undefined'],
  ])('%j with --image %s is %s', (fields, override, expected) => {
    expect(imagesByVersion(fields, override)).toBe(expected);
  });

  it.each<[Partial<Store>, string | undefined, string]>([
    [{ versions: ['a:1', 'b:1'] }, undefined, 'both named 1'],
    [{ versions: ['1', 'db:2'] }, undefined, 'the version 1 has no image'],
    [{ image: 'db:1', versions: ['1', '2'] }, undefined, 'lists 2 as the newest'],
    [{}, 'my store', 'is not an image name'],
  ])('%j with --image %s is rejected', (fields, override, reason) => {
    expect(() => imagesByVersion(fields, override)).toThrow(reason);
  });
});
