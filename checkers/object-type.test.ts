import { describe, expect, it } from 'vitest';
import type { Model } from './model.ts';
import { queue, queueType } from './objects/queue/queue-model.ts';
import { models } from './objects/registry.ts';

describe('the type of a model', () => {
  it.each(models)('of the library says how to make $name again', ({ make }) => {
    const model = make();
    expect(model.type?.source?.make().name).toBe(model.name);
  });

  it('is not inherited by a modified copy', () => {
    const original = queue();
    expect(queue().type).toBeDefined();
    expect({ ...original }.type).toBeUndefined();
    expect(Object.assign(queue(), { step: () => ({ ok: false, why: () => '' }) }).type).toBeUndefined();
    expect(
      (Object.create(queue(), { step: { value: () => undefined } }) as Model<unknown>).type,
    ).toBeUndefined();
  });

  it('can be declared by a custom model', () => {
    expect({ ...queue(), type: queueType() }.type?.monitors?.map(({ name }) => name)).toEqual([
      'unique-queue',
      'sequential',
    ]);
  });
});
