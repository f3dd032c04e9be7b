import { expect, it } from 'vitest';
import type { Node } from '../../api/node.ts';
import type { Environment, EnvironmentOptions, UnexpectedExit } from '../../core/environment.ts';
import { upWithExcuseExits } from './excuse-exits.ts';

async function cluster() {
  const nodes = [{ name: 'n1' }, { name: 'n2' }] as [Node, Node];
  let given: EnvironmentOptions;
  let last: UnexpectedExit;
  const up = async (options: EnvironmentOptions) => {
    given = options;
    return { nodes } as unknown as Environment;
  };
  const onUnexpectedExit = (exit: UnexpectedExit): void => void (last = exit);
  await upWithExcuseExits({ name: 'own', up }, { onUnexpectedExit } as EnvironmentOptions);
  const isPlanned = (node: string, more: object = {}): boolean => {
    given.onUnexpectedExit({ node, code: 1, signal: null, lastWords: '', ...more });
    return last.plannedBecause !== undefined;
  };
  return { first: nodes[0], isPlanned };
}

it('marks the exits of one node, until it is turned off', async () => {
  const { first, isPlanned } = await cluster();
  expect(isPlanned('n1')).toBe(false);
  first.excuseExits(true);
  expect([isPlanned('n1'), isPlanned('n2')]).toEqual([true, false]);
  first.excuseExits(false);
  expect(isPlanned('n1')).toBe(false);
});

it('waits for a disk error if it is told to, and if the environment sees them', async () => {
  const { first, isPlanned } = await cluster();
  first.excuseExits(true, 'disk-errors');
  const after = (ofNode: number) => isPlanned('n1', { failedDiskCalls: { ofProcess: 0, ofNode } });
  expect([after(0), after(1), isPlanned('n1')]).toEqual([false, true, true]);
});
