// Guards resumed gates and scorecards. Their directory may come from an untrusted source, and their plan names commands and
// hosts.

import { join, relative } from 'node:path';
import { entriesBelow } from '../../core/entries-below.ts';
import { UsageError } from '../../core/errors.ts';
import { wasStartedHere } from '../../core/started-here.ts';
import { realPathIn } from '../../run-directory/file-in-directory.ts';
import type { Flag } from '../flags/flag.ts';
import { testOptions } from '../flags/test-options.ts';
import { isOfRunningNodes } from '../running-cluster.ts';
import { runningSettings, settings } from '../settings/settings.ts';
import { isSystemFile } from '../user-files/system-file.ts';

/** Flags that name files, commands, images or machines, or that answer a question for the user. */
const reaching: readonly string[] = [
  'yes',
  ...Object.values(runningSettings).map(({ flag }) => flag),
  ...Object.values(settings).flatMap(({ flag, type }) => (type.isExternal ? [flag] : [])),
];

const harmless: ReadonlySet<string> = new Set(
  Object.entries<Flag>(testOptions)
    .filter(([name]) => !reaching.includes(name))
    .flatMap(([name, { alias = name }]) => [name, alias]),
);

export interface ContinuedPlan {
  readonly directory: string;
  /** As it was remembered when it was made. */
  readonly plan: unknown;
  /** The commands of the plan, without `faultline`. */
  readonly commands: readonly (readonly string[])[];
  /** The value of `--system`, which names files that may run. */
  readonly system: string | undefined;
}

/** Throws UsageError unless the plan was made on this machine, or refers only to built-in components and `system`. */
export async function refuseForeignPlan({ directory, plan, commands, system }: ContinuedPlan): Promise<void> {
  const named = system?.split(',') ?? [];
  if (named.some((name) => !commands.some((argv) => argv.includes(name))))
    throw new UsageError('--resume continues the original plan; remove --system');
  if (wasStartedHere(['plan', plan])) return;
  for (const argv of commands) {
    const found = foreignPart(argv, named);
    if (found === undefined) continue;
    const remedy = found.startsWith('--system ')
      ? `to run this file, add ${found}`
      : 'start it again instead';
    throw new UsageError(`${directory}: was not planned on this machine, and has ${found}; ${remedy}`);
  }
  await refuseLinksOut(directory);
}

/** Rejects symlinks that point outside the directory, since new results would be written through them. */
async function refuseLinksOut(directory: string): Promise<void> {
  const entries = await entriesBelow(directory);
  for (const link of entries.filter((entry) => entry.isSymbolicLink())) {
    const path = join(link.parentPath, link.name);
    if ((await realPathIn(directory, relative(directory, path))) === undefined)
      throw new UsageError(
        `${path}: is a symbolic link that points outside results from another machine; remove it to resume`,
      );
  }
}

/** The first flag, with its value, that could run untrusted code or reach other machines. */
function foreignPart(argv: readonly string[], named: readonly string[]): string | undefined {
  const at = argv.findIndex((arg, i) => {
    if (i === 0) return arg !== 'test';
    if (i === 1 && isSystemFile(arg)) return true;
    const flag = argv[i - 1];
    if (flag === '--system' && isSystemFile(arg)) return !named.includes(arg);
    if (flag === '--env' && isOfRunningNodes(arg)) return true;
    return arg.startsWith('-') && !(arg.startsWith('--') && harmless.has(arg.slice(2)));
  });
  if (at === -1) return undefined;
  const arg = argv[at] ?? '';
  if (at === 1) return `the workload ${arg}`;
  return arg.startsWith('-') || at === 0 ? arg : `${argv[at - 1]} ${arg}`;
}
