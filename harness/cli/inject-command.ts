// `faultline inject`: manually injects one fault into a running cluster.

import { existsSync } from 'node:fs';
import { mkdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Json } from '../../checkers/json.ts';
import { ledgerFile, unsettledEntries } from '../core/clean-up/ledger.ts';
import type { Environment } from '../core/environment.ts';
import { UsageError } from '../core/errors.ts';
import { exitCodes } from '../core/exit-codes.ts';
import { injectFault } from '../environments/attach/inject-fault.ts';
import type { FaultOutcome } from '../nemesis/nemesis.ts';
import { faultNeeds, minNodesOf, parseFaultNames } from '../nemesis/registry.ts';
import { durationMs } from '../plan/flags/duration.ts';
import { confirmFaults } from '../terminal/confirm-faults.ts';
import { onInterrupt } from '../terminal/interrupt.ts';
import { printDryRun } from '../terminal/print-dry-run.ts';
import { findCluster } from './arguments/find-cluster.ts';
import type { InjectArguments } from './arguments/inject-arguments.ts';
import { cleanUp } from './clean-command.ts';

export async function injectCommand(args: InjectArguments): Promise<number> {
  const [fault, ...others] = parseFaultNames(args.fault, { flag: 'inject', all: [] });
  if (fault === undefined || fault === 'none' || others.length > 0)
    throw new UsageError(`inject ${args.fault}: name one fault, such as partition`);
  const lastsMs = args.for === undefined ? undefined : durationMs('for', args.for);
  const { provider, nodes: names } = await findCluster(args, [fault]);
  const targets = targetsOf(fault, args.targets, names);
  if (args['dry-run'])
    return printDryRun({ environment: provider, nodes: names, faults: [fault], targets, keys: 'none' });
  await cleanUp(args.out, provider);
  await confirmFaults({
    environment: provider,
    nodes: names,
    faults: [fault],
    targets,
    isAgreed: args.yes,
  });

  const directory = join(args.out, 'inject', String(Date.now()));
  await mkdir(directory, { recursive: true });
  const lost = new AbortController();
  let environment: Environment | undefined;
  const interruption = onInterrupt(say, () => environment?.abandon(), 'healing the fault');
  try {
    environment = await provider.up({
      nodes: names,
      ports: [],
      directory,
      signal: interruption.signal,
      needs: faultNeeds(fault),
      note: say,
      onUnexpectedExit: ({ node, code }) => say(`${node} crashed (exit code ${code})`),
      onLost: (reason) => {
        say(`the cluster was lost: ${reason}`);
        lost.abort();
      },
    });
    const wasSeen = await injectFault({
      environment,
      fault,
      targets,
      hold: async () => {
        say(
          lastsMs === undefined ? 'Active until Ctrl-C.' : `Active for ${args.for}. Ctrl-C heals it early.`,
        );
        // Without a time, the longest that a timer can wait.
        const signal = AbortSignal.any([interruption.signal, lost.signal]);
        await sleep(lastsMs ?? 2 ** 31 - 1, undefined, { signal }).catch(() => {});
      },
      onOutcome: (what, outcome) => process.stdout.write(`${outcomeLines(what, outcome).join('\n')}\n`),
    });
    return wasSeen ? exitCodes.valid : exitCodes.harnessFailure;
  } finally {
    await environment?.[Symbol.asyncDispose]();
    interruption.release();
    // `faultline clean` needs the ledger of changes that were not undone.
    const isUndone = !existsSync(join(directory, ledgerFile)) || unsettledEntries(directory).length === 0;
    if (isUndone) await rm(directory, { recursive: true, force: true });
  }
}

function targetsOf(fault: string, targets: readonly string[], nodes: readonly string[]): readonly string[] {
  const unknown = targets.find((name) => !nodes.includes(name));
  if (unknown !== undefined)
    throw new UsageError(`inject ${fault} ${unknown}: no such node; the nodes are ${nodes.join(', ')}`);
  if (targets.length === 0)
    throw new UsageError(`inject ${fault}: name one or more target nodes: ${nodes.join(', ')}`);
  if (nodes.length < minNodesOf(fault) || (fault === 'partition' && targets.length === nodes.length))
    throw new UsageError(
      `inject ${fault}: needs at least one node that is not a target; the nodes are ${nodes.join(', ')}`,
    );
  return targets;
}

function outcomeLines(what: string, { status, reason, evidence }: FaultOutcome): readonly string[] {
  const { links, nodes } = evidence;
  const seen = Object.entries((links ?? nodes ?? {}) as Readonly<Record<string, Json>>);
  const state = status === 'failed' ? `not ${what}` : status === 'skipped' ? 'nothing to do' : what;
  return [
    `${state}${reason === undefined ? '' : `: ${reason}`}`,
    ...seen.map(([subject, state]) => `  ${subject}: ${typeof state === 'string' ? state : nodeText(state)}`),
  ];
}

function nodeText(seen: Json): string {
  const { was, now, reason, offsetMs } = seen as {
    readonly was?: string;
    readonly now?: string;
    readonly reason?: string;
    readonly offsetMs?: number;
  };
  if (reason !== undefined) return reason;
  return offsetMs === undefined
    ? `was ${was}, now ${now}`
    : `its clock is off by ${Math.round(offsetMs / 100) / 10} s`;
}

function say(text: string): void {
  process.stderr.write(`${text}\n`);
}
