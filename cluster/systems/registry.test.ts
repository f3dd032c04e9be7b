import { expect, test } from 'vitest';
import { UsageError } from '../../harness/core/errors.ts';
import { systemNamed, systems } from './registry.ts';

test('every system has the name by which it is selected', () => {
  for (const system of systems) {
    const { name, nodes, about } = system;
    expect(system.make({}).name).toBe(name);
    expect(about).not.toBe('');
    expect(nodes.default).toBeGreaterThanOrEqual(nodes.min);
    expect(nodes.default).toBeLessThanOrEqual(nodes.max);
  }
  expect(new Set(systems.map(({ name }) => name)).size).toBe(systems.length);
});

test('only the register has mutants', () => {
  expect(systemNamed('register')?.make({ mutant: 'stale-read' }).description).toMatchObject({
    mutant: 'stale-read',
  });
  for (const system of systems.filter(({ name }) => name !== 'register')) {
    expect(() => system.make({ mutant: 'stale-read' }), system.name).toThrow(UsageError);
  }
  expect(systemNamed('mongodb')).toBeUndefined();
});

test('only systems of this package need no further software', () => {
  const ours = systems.filter((system) => system.make({}).software === undefined);
  expect(ours.map(({ name }) => name)).toEqual([
    'register',
    'register-lease',
    'register-stale',
    'primary-backup',
    'register-sharded',
  ]);
  expect(systems.filter(({ isBuiltIn }) => isBuiltIn)).toEqual(ours);
});
