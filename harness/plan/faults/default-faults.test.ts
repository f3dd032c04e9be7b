import { expect, it } from 'vitest';
import type { TestConfig } from '../config/test-config.ts';
import { defaultFaultsOf } from './default-faults.ts';

const declaring = (...usualFaults: string[]) =>
  ({ usualFaults }) as unknown as NonNullable<TestConfig['system']>;

it.each<[Parameters<typeof defaultFaultsOf>[0], string]>([
  [{}, 'partition,kill,pause'],
  [{ nodes: 2 }, 'partition,kill,pause'],
  [{ nodes: 1 }, 'kill,pause'],
  [{ nodes: ['only'] }, 'kill,pause'],
  [{ nodes: 1, bin: './node' }, 'none'],
  [{ nodes: 1, system: declaring('partition:halves', 'kill:all', 'pause:n2') }, 'kill:all'],
  [{ nodes: 1, system: declaring('partition') }, 'partition'],
])('the default faults of %j are %s', (config, faults) => {
  expect(defaultFaultsOf(config).join()).toBe(faults);
});
