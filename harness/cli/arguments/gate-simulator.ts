// What a gate needs to simulate.

import { mainNodes } from '../../campaigns/fuzz/cluster-sizes.ts';
import type { FuzzOptions } from '../../campaigns/fuzz/fuzz-options.ts';
import type { TestCase } from '../../campaigns/gate/gate.ts';
import { defined } from '../../core/defined.ts';
import { traitsOf } from '../../core/environment-traits.ts';
import { configFromArgv } from '../../plan/flags/config-command.ts';
import { needsSimulator, type SimulatedStore, type Simulations } from '../container/simulate-somewhere.ts';

const configOf = ({ words }: TestCase) =>
  (words[0] === 'test' ? configFromArgv(words) : {}) as Parameters<typeof needsSimulator>[0] & SimulatedStore;
const isSimulated = (testCase: TestCase): boolean => needsSimulator(configOf(testCase));
const isFuzzSimulated = (fuzz: FuzzOptions | undefined): fuzz is FuzzOptions =>
  fuzz !== undefined && needsSimulator({ environment: 'sim', ...fuzz });

export function simulationsOf(tests: readonly TestCase[], fuzz: FuzzOptions | undefined): Simulations {
  const environments = [...tests, ...(fuzz ? [fuzz] : [])].flatMap(({ environment }) => environment ?? []);
  return {
    stores: [
      ...tests.filter(isSimulated).map(configOf),
      ...(isFuzzSimulated(fuzz) ? [defined({ ...fuzz, nodes: mainNodes(fuzz) })] : []),
    ],
    environments: [...new Set(environments)].filter((environment) => !traitsOf(environment).isDeterministic),
  };
}
