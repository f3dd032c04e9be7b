// Refuses or flags a gate that would test the built-in register only because it was given nothing else, and tests that are empty.

import { allWorkloads } from '../../../workloads/registry.ts';
import type { FuzzOptions } from '../../campaigns/fuzz/fuzz-options.ts';
import { findAdapters } from '../../campaigns/gate/find-adapters.ts';
import type { TestCase } from '../../campaigns/gate/gate.ts';
import type { Matrix } from '../../campaigns/gate/matrix.ts';
import { configsBelow, isOwnCheckout } from '../../campaigns/gate/untested-project.ts';
import type { Omission } from '../../campaigns/runner/omission.ts';
import { UsageError } from '../../core/errors.ts';
import { adapterHere, isSystemFile } from '../../plan/user-files/system-file.ts';
import { type GateArguments, givenTestFlags } from './gate-arguments.ts';

/** For a gate without a configuration file or findings. Throws UsageError. */
export function refuseEmptyGate(args: GateArguments): void {
  const flags = givenTestFlags(args);
  if (hasSubject(args)) return;
  const configs = configsBelow();
  // Outside a project, flags alone describe tests of the built-in register.
  if (configs.length === 0 && (flags.length > 0 || args.fuzz !== undefined)) return;
  const [adapter] = findAdapters();
  const remedy =
    configs.length > 0
      ? `run it in the directory of ${configs.join(' or ')}`
      : adapter === undefined
        ? 'create one with "faultline init", or try "faultline gate register"'
        : `to test ${adapter}, add --system ${adapter}`;
  throw new UsageError(`gate: it names no system or workload, and there is no project here; ${remedy}`);
}

/** For a gate without a configuration file, whose flags alone have led to the built-in register. */
export function unnamedSystem(
  args: GateArguments,
  tests: readonly TestCase[],
  fuzz: FuzzOptions | undefined,
): readonly Omission[] {
  if (usesOfBuiltIn(tests, fuzz).length === 0 || hasSubject(args)) return [];
  return [
    {
      level: 'warning',
      kind: 'other',
      name: 'your own system',
      why: 'without --system, it tests the built-in register',
    },
  ];
}

/** For a gate of the built-in register in a project with an adapter. The omissions carry that into its result. */
export function untestedAdapters(
  args: GateArguments,
  tests: readonly TestCase[],
  fuzz: FuzzOptions | undefined,
): { readonly warning: string; readonly omissions: readonly Omission[] } | undefined {
  const uses = usesOfBuiltIn(tests, fuzz).join(' and ');
  if (uses === '' || args.system !== undefined || isOwnCheckout()) return undefined;
  const systems = [fuzz, ...tests.filter(({ finding }) => finding === undefined)].map((each) => each?.system);
  const hasOthers = systems.some((system = 'register') => system !== 'register');
  // A gate with other systems probably has that adapter among them.
  const adapter = hasOthers ? adapterHere() : findAdapters()[0];
  if (adapter === undefined) return undefined;
  const why = `the gate ${uses} the built-in register, not ${adapter}`;
  return {
    warning: `warning: this gate ${uses} Faultline's built-in register, not ${adapter}; if that file is your adapter, add --system ${adapter}`,
    omissions: hasOthers ? [] : [{ level: 'warning', kind: 'other', name: 'your own system', why }],
  };
}

/** A configuration may compute its lists, and an empty one leaves no combination to run. */
export function emptyTests(matrices: readonly Matrix[]): readonly Omission[] {
  return matrices.flatMap(({ test, workloads, axes }): Omission[] => {
    const [flag] =
      Object.entries({ workload: workloads, ...axes }).find(([, values]) => values?.length === 0) ?? [];
    if (test === undefined || flag === undefined) return [];
    return [
      {
        level: 'warning',
        kind: 'other',
        name: `the test ${test}`,
        why: `its ${flag === 'env' ? 'environment' : flag} is an empty list`,
      },
    ];
  });
}

function usesOfBuiltIn(tests: readonly TestCase[], fuzz: FuzzOptions | undefined): readonly string[] {
  const isTested = tests.some(({ system, finding }) => system === 'register' && finding === undefined);
  const isFuzzed = fuzz !== undefined && (fuzz.system ?? 'register') === 'register';
  return [...(isTested ? ['tests'] : []), ...(isFuzzed ? ['fuzzes'] : [])];
}

/** Whether the arguments make a gate without any configuration file. */
export function describesOwnTests(args: GateArguments): boolean {
  if (namesSystem(args)) return true;
  if (args.names.length === 0) return givenTestFlags(args).length > 0 || args.fuzz !== undefined;
  return args.names.every((name) => isSystemFile(name) || allWorkloads.some((each) => each.name === name));
}

function namesSystem(args: GateArguments): boolean {
  return givenTestFlags(args).some((flag) => ['system', 'bin', 'mutant'].includes(flag));
}

function hasSubject(args: GateArguments): boolean {
  return args.names.length > 0 || namesSystem(args) || isOwnCheckout();
}
