// Decides what a gate does if there is no simulator. What the user has stated is never replaced. A campaign that only defaults to
// the simulator runs in real time, and the gate names the faults that it loses.

import { type UncheckedItem, unchecked } from '../../../checkers/unchecked-item.ts';
import { mainNodes } from '../../campaigns/fuzz/cluster-sizes.ts';
import type { FuzzOptions } from '../../campaigns/fuzz/fuzz-options.ts';
import { fuzzPlan } from '../../campaigns/fuzz/fuzz-plan.ts';
import type { SearchOptions } from '../../campaigns/fuzz/store/search-space.ts';
import { storeSearch } from '../../campaigns/fuzz/store/store-search.ts';
import { testsOfFinding } from '../../campaigns/gate/findings/finding-tests.ts';
import type { NamedFinding } from '../../campaigns/gate/findings/findings-directory.ts';
import type { Gate, TestCase } from '../../campaigns/gate/gate.ts';
import { defined } from '../../core/defined.ts';
import { traitsOf } from '../../core/environment-traits.ts';
import { UsageError } from '../../core/errors.ts';
import { configFromArgv } from '../../plan/flags/config-command.ts';
import { hasImage } from '../../plan/system-image.ts';
import { isSystemFile } from '../../plan/user-files/system-file.ts';
import { needsSimulator, type SimulatedStore, type Simulations } from '../container/simulate-somewhere.ts';

type Planned = Pick<Gate, 'cells'> & {
  readonly fuzz: FuzzOptions | undefined;
  readonly omissions?: readonly UncheckedItem[];
};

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

/** The gate in real time. Undefined if it asks for the simulator, or a finding has a fault that needs it. */
export async function inRealTime(
  { cells, fuzz }: Planned,
  findings: readonly NamedFinding[],
  reason: string,
): Promise<Planned | undefined> {
  const simulated = cells.filter(isSimulated);
  if (simulated.some(({ finding }) => finding === undefined)) return undefined;
  if (isFuzzSimulated(fuzz) && fuzz.environment !== undefined) return undefined;
  const omissions: UncheckedItem[] = [];
  const moved: TestCase[] = [];
  try {
    for (const { finding, ...saved } of findings) {
      const first = simulated.find((each) => each.finding?.name === saved.name);
      if (first === undefined) continue;
      const { image } = configOf(first);
      const environment = await realEnvironmentOf(configOf(first));
      // Its rate was measured in the simulator.
      const { reproduced: _, ...unmeasured } = { reproduced: undefined, ...finding };
      moved.push(
        ...(await testsOfFinding({ ...saved, finding: unmeasured }, defined({ environment, image }))),
      );
      omissions.push(
        unchecked({
          level: 'warning',
          kind: 'simulation',
          name: `the finding ${saved.name}`,
          why: whyOf(environment, reason),
          isOfMachine: true,
        }),
      );
    }
    const real = isFuzzSimulated(fuzz) ? await fuzzInRealTime(fuzz, reason) : undefined;
    return {
      cells: [...moved, ...cells.filter((each) => !simulated.includes(each))],
      fuzz: real?.fuzz ?? fuzz,
      omissions: [...omissions, ...(real?.omissions ?? [])],
    };
  } catch (error) {
    if (error instanceof UsageError) return undefined;
    throw error;
  }
}

/** Throws UsageError if the user has named a fault that is not possible there. */
async function fuzzInRealTime(
  given: FuzzOptions,
  reason: string,
): Promise<{ readonly fuzz: FuzzOptions; readonly omissions: readonly UncheckedItem[] }> {
  const environment = await realEnvironmentOf(given);
  const fuzz = defined({ ...given, environment, trialCpu: undefined });
  const faultsIn = async (name: string) =>
    (await storeSearch({ ...fuzz, environment: name } as SearchOptions)).faults;
  const [wanted, possible] = [await faultsIn(fuzzPlan(given).environment), await faultsIn(environment)];
  const lost = wanted.filter((fault) => !possible.includes(fault));
  const common = { level: 'warning', why: whyOf(environment, reason), isOfMachine: true } as const;
  const faults = lost.map((name): UncheckedItem => unchecked({ kind: 'fault', name, ...common }));
  const limit: readonly UncheckedItem[] =
    given.trialCpu === undefined
      ? []
      : [
          unchecked({
            level: 'detail',
            name: 'fuzzing with --trial-cpu',
            why: 'it limits only simulated trials',
          }),
        ];
  return {
    fuzz,
    omissions: [...faults, unchecked({ kind: 'simulation', name: 'fuzzing', ...common }), ...limit],
  };
}

function whyOf(environment: string, reason: string): string {
  return `it ran with --env ${environment}, because ${reason}`;
}

/** Bundled third-party systems need a machine for each node. */
async function realEnvironmentOf(store: SimulatedStore): Promise<string> {
  return isSystemFile(store.system) && !(await hasImage(store)) ? 'local' : 'docker';
}
