// The node server with the flag `--mutant NAME`, which replaces some of the node's rules.

import { UsageError } from '../../../harness/core/errors.ts';
import { type ProcessWorld, runNode } from '../server/host-process.ts';
import type { NodeOptions } from '../server/options.ts';
import { mutantNamed, mutants } from './catalogue.ts';
import type { Mutant } from './mutant.ts';

/** This environment variable must be 1 for a mutant to run, so that none starts by accident. */
export const mutantPermission = 'FAULTLINE_ALLOW_MUTANT';

/** Like `runNode`, which it calls for arguments without `--mutant`. */
export function runMutant(
  args: readonly string[],
  environment: Readonly<Record<string, string | undefined>>,
  world: ProcessWorld,
  adjust: (options: NodeOptions) => NodeOptions = (options) => options,
): ReturnType<typeof runNode> {
  const at = args.findIndex((arg) => /^--mutant(=|$)/.test(arg));
  if (at === -1) return runNode(args, world, adjust);
  const [, value] = /=(.*)/.exec(args[at] ?? '') ?? [];
  const name = value ?? args[at + 1] ?? '';
  const mutant = mutantNamed(name);
  const defaults = mutant === undefined ? [] : defaultsOf(mutant);
  return runNode([...defaults, ...args.toSpliced(at, value === undefined ? 2 : 1)], world, (options) => {
    if (mutant === undefined) {
      throw new UsageError(
        `unknown --mutant ${name}; allowed: ${mutants.map((each) => each.name).join(', ')}`,
      );
    }
    if (environment[mutantPermission] !== '1') {
      throw new UsageError(`--mutant ${name}: requires ${mutantPermission}=1`);
    }
    world.host.log(`MUTANT ${mutant.name}: ${mutant.about}. This node is broken on purpose.`);
    const { rules, serverRules } = mutant;
    return adjust({ ...options, rules, serverRules, mutant: mutant.name });
  });
}

/** Flags that the bug needs in order to show. Command-line flags come later and take precedence. */
function defaultsOf({
  unmasking: { snapshotEvery, keepEntries, segmentBytes, powerLoss },
}: Mutant): readonly string[] {
  return [
    ...(snapshotEvery === undefined ? [] : [`--snapshot-every=${snapshotEvery}`]),
    ...(keepEntries === undefined ? [] : [`--keep-entries=${keepEntries}`]),
    ...(segmentBytes === undefined ? [] : [`--segment-bytes=${segmentBytes}`]),
    ...(powerLoss === undefined ? [] : ['--power-loss']),
  ];
}
