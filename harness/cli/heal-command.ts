// `faultline heal`: heals faults in running clusters, even while tests are in progress, and undoes what crashed tests
// left behind.

import { errorText } from '../core/error-text.ts';
import { UsageError } from '../core/errors.ts';
import { exitCodes } from '../core/exit-codes.ts';
import { endRunOn, healsOn } from '../environments/attach/hosts/look-at-host.ts';
import { healPod, healsOfPod } from '../environments/attach/kubernetes/helper-pod.ts';
import { choosePods, podsOf } from '../environments/attach/kubernetes/pods.ts';
import { separated } from '../plan/flags/flag-values.ts';
import type { ArgumentsOf } from '../plan/flags/parse-args.ts';
import { podSettings, withRunningNodes } from '../plan/running-cluster.ts';
import { runningFromFlags } from '../plan/settings/config-flags.ts';
import { configOf } from './arguments/find-cluster.ts';
import type { healSyntax } from './commands.ts';
import { healContainers } from './heal-containers-command.ts';

export async function healCommand(args: ArgumentsOf<typeof healSyntax>): Promise<number> {
  const { out, env, nodes, 'dry-run': dryRun } = args;
  if (env === 'ssh' || env === 'kubernetes') return healNodes(env, args);
  const { running: place = {} } = runningFromFlags(args);
  const [flag] = Object.keys(place);
  if (env === undefined && (nodes !== undefined || flag !== undefined))
    throw new UsageError(
      '--nodes and the other flags that select a cluster need --env, such as --env compose',
    );
  if (env === 'containers' && nodes === undefined && place.label === undefined)
    throw new UsageError('--env containers: name the nodes with --nodes NAME,NAME or with --label KEY=VALUE');
  const cluster =
    env === undefined
      ? {}
      : { cluster: { environment: env, place, nodes: nodes === undefined ? undefined : separated(nodes) } };
  return healContainers({ out, dryRun, ...cluster });
}

/** Each node stores what is needed to undo its faults, so no results directory is read. */
async function healNodes(env: string, flags: ArgumentsOf<typeof healSyntax>): Promise<number> {
  const config = configOf({ ...flags, env });
  const names = ((await withRunningNodes(config)).nodes ?? []) as readonly string[];
  const dryRun = flags['dry-run'];
  const heal = env === 'ssh' ? healHost(flags['ssh-config'], dryRun) : await podHealer(config, names, dryRun);
  const ends = await Promise.allSettled(names.map(heal));
  for (const [i, end] of ends.entries()) {
    if (end.status === 'rejected') process.stderr.write(`${errorText(end.reason)}\n`);
    else process.stdout.write(`${names[i]}: ${end.value ?? 'nothing to heal'}\n`);
  }
  return ends.some(({ status }) => status === 'rejected') ? exitCodes.harnessFailure : exitCodes.valid;
}

/** Describes what was or would be done; undefined: there is nothing to heal. */
type Heal = (node: string) => Promise<string | undefined>;

function healHost(configFile: string | undefined, dryRun: boolean): Heal {
  const settings = configFile === undefined ? {} : { configFile };
  return async (host) => {
    if (dryRun) return intended(await healsOn(host, settings));
    return healedOf(await endRunOn(host, settings));
  };
}

async function podHealer(
  config: Parameters<typeof podSettings>[0],
  names: readonly string[],
  dryRun: boolean,
): Promise<Heal> {
  const settings = podSettings(config);
  const pods = choosePods(await podsOf(settings), names);
  return async (name) => {
    const pod = pods.find((one) => one.name === name);
    if (pod === undefined) return undefined;
    if (dryRun) return intended(await healsOfPod(pod, settings));
    return healedOf(await healPod(pod, settings));
  };
}

function healedOf(owner: string | undefined): string | undefined {
  return owner === undefined ? undefined : `healed the faults injected by ${owner}`;
}

function intended(heals: readonly string[]): string | undefined {
  return heals.length === 0 ? undefined : `would ${heals.join(', ')}`;
}
