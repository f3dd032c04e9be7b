// Replays a simulated store's run while the simulator looks into its nodes.

import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { nanosPerMs } from '../../../core/time/clock.ts';
import type { PlanSummary } from '../../../facts/plan-summary.ts';
import { parseSavedConfig } from '../../../plan/config/saved-config.ts';
import { readLeaders } from '../../../run-directory/leaders-file.ts';
import { readSavedPlan } from '../../../run-directory/read-run.ts';
import { simulatedEpochMs } from '../../../simulator/simulated-clock.ts';
import { readSimulationFacts } from '../../../simulator/simulation-facts.ts';
import { configFromHere } from '../../gate/system-from-here.ts';
import { hasSavedCalls, saveCalls } from '../../simulation/saved-calls.ts';
import { secretMaskOf } from '../../simulation/secret-mask.ts';
import { simulateStore } from '../../simulation/simulate-store.ts';
import { type Journal, readJournal } from './journal.ts';

/** Times are nanoseconds in the history. */
export interface Requests {
  /** The IDs of the calls whose stacks to capture. */
  readonly stacks?: readonly number[];
  readonly watches?: readonly Watch[];
  readonly core?: { readonly node: string; readonly time: number };
  /** Payloads before this time are not needed. */
  readonly since?: number;
  /** Saves the trace of system calls in the run directory, if that has none and the replay is identical. */
  readonly savesCalls?: boolean;
}

/** A period in which to record the entries into these functions. A process's periods must not overlap. */
export interface Watch {
  readonly node: string;
  readonly process: number;
  readonly from: number;
  readonly to: number;
  readonly addresses: readonly number[];
}

export interface InspectedReplay {
  readonly journal: Journal;
  /** It made the same calls and sent the same messages. Its logs may differ, as they do where PIDs are not fixed. */
  readonly isIdentical: boolean;
}

export interface InspectedRun {
  readonly directory: string;
  /** Its paths are relative to the working directory. */
  readonly plan: Pick<PlanSummary, 'name' | 'seed' | 'config'>;
  readonly signal: AbortSignal;
  /** Where its files go, if not in the temporary directory. */
  readonly parent?: string;
}

/** The plan of a run that this command made. A run from another directory is repeated there, so its paths are relative to that. */
export async function savedPlanFromHere(directory: string): Promise<InspectedRun['plan']> {
  const [plan, facts] = await Promise.all([readSavedPlan(directory), readSimulationFacts(directory)]);
  const config = parseSavedConfig(plan.config);
  const there = facts?.directory ?? '.';
  const faults = config.faults === undefined ? {} : { faults: resolve(there, config.faults) };
  return { ...plan, config: { ...configFromHere(config, there), ...faults } };
}

/** A journal's files last until the inspector is disposed of. */
export class Inspector implements AsyncDisposable {
  #replays = 0;
  readonly #run: InspectedRun;
  #place: string | undefined;

  constructor(run: InspectedRun) {
    this.#run = run;
  }

  /** Undefined if the replay was canceled or cut short. */
  async replay(requests: Requests): Promise<InspectedReplay | undefined> {
    const { directory, plan, signal, parent = tmpdir() } = this.#run;
    if (signal.aborted) return undefined;
    this.#place ??= await mkdtemp(resolve(parent, 'faultline-inspection-'));
    const inspection = join(this.#place, String(++this.#replays));
    const origin = await originOf(directory);
    await writeRequests(inspection, requests, origin);
    const trace = join(inspection, 'calls.txt');
    const savesCalls = requests.savesCalls === true && !hasSavedCalls(directory);
    const { facts } = await simulateStore({
      plan,
      inspection,
      isRepetition: true,
      ...(savesCalls && { trace }),
      signal,
      out: inspection,
      directory: process.cwd(),
      onLine: () => {},
    });
    if (facts === undefined || signal.aborted) return undefined;
    const isIdentical = facts.courseHash === (await readSimulationFacts(directory))?.courseHash;
    const mask = await secretMaskOf(parseSavedConfig(plan.config));
    if (isIdentical && savesCalls) await saveCalls(trace, directory, mask);
    return { journal: await readJournal(inspection, origin, requests.since ?? -Infinity, mask), isIdentical };
  }

  async [Symbol.asyncDispose](): Promise<void> {
    if (this.#place !== undefined) await rm(this.#place, { recursive: true, force: true });
  }
}

/** The simulator's time at the start of the history, which is a whole millisecond; 0 if the history never began. */
async function originOf(directory: string): Promise<number> {
  const [first] = await readLeaders(directory, () => {});
  if (first === undefined) return 0;
  return (first.wallMs - simulatedEpochMs - Math.floor(first.time / nanosPerMs)) * nanosPerMs;
}

async function writeRequests(directory: string, requests: Requests, origin: number): Promise<void> {
  const { stacks = [], watches = [], core } = requests;
  await mkdir(directory);
  const lines = [
    ...stacks.map((id) => `stack ${id}`),
    ...(core === undefined ? [] : [`core ${core.node} ${core.time + origin}`]),
  ];
  for (const [index, { node, process, from, to, addresses }] of watches.entries()) {
    const file = `addresses-${index}`;
    await writeFile(join(directory, file), BigUint64Array.from(new Set(addresses), BigInt).sort());
    lines.push(`watch ${node} ${process} ${from + origin} ${to + origin} ${file}`);
  }
  await writeFile(join(directory, 'requests.txt'), lines.map((line) => `${line}\n`).join(''));
}
