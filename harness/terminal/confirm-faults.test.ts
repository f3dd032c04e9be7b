import { expect, test, vi } from 'vitest';
import type { EnvironmentProvider } from '../core/environment.ts';
import { EnvironmentError } from '../core/errors.ts';
import { confirmFaults } from './confirm-faults.ts';

const attached = (areOurs: boolean): EnvironmentProvider => ({
  name: 'containers',
  attached: { look: async () => ({ lines: ['db1: image db:3'], areOurs }) },
  up: () => Promise.reject(new Error('not now')),
});

test.each([
  ['with --yes', attached(false), ['kill'], true],
  ['for nodes of its own', attached(true), ['kill'], false],
  ['without faults', attached(false), [], false],
])('%s it says what it will touch, and does not ask', async (_when, environment, faults, isAgreed) => {
  const said = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  await confirmFaults({ environment, nodes: ['db1'], faults, isAgreed });
  expect(said.mock.calls.join('')).toContain('db1: image db:3');
  said.mockRestore();
});

test('nodes whose programs will end or pause have to survive it', async () => {
  const look = vi.fn(() => Promise.reject(new EnvironmentError('db1 would not come back')));
  const environment = { ...attached(false), attached: { look } };
  const asked = (fault: string) =>
    confirmFaults({ environment, nodes: ['db1', 'db2'], targets: ['db1'], faults: [fault], isAgreed: true });
  await expect(asked('terminate')).rejects.toThrow('db1 would not come back');
  expect(look).toHaveBeenLastCalledWith(['db1', 'db2'], { ended: ['db1'], paused: [] });
  await expect(asked('freeze')).rejects.toThrow();
  expect(look).toHaveBeenLastCalledWith(['db1', 'db2'], { ended: [], paused: ['db1'] });
  await expect(asked('partition')).rejects.toThrow();
  expect(look).toHaveBeenLastCalledWith(['db1', 'db2'], { ended: [], paused: [] });
});

test('without a terminal it refuses', async () => {
  const said = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  const asked = confirmFaults({
    environment: attached(false),
    nodes: ['db1'],
    faults: ['kill'],
    isAgreed: false,
  });
  await expect(asked).rejects.toThrow(/nothing was changed: there is no terminal .* --yes/);
  said.mockRestore();
});
