// The verdict of a gate: violation > harness failure > unknown > valid. The policy can accept a known violation, and never turns
// anything else into a valid result.

import { plural } from '../../../reports/text/safe-text.ts';
import type { Conclusion } from '../../run/finished-run.ts';
import { type Attempt } from '../runner/attempt.ts';
import { acceptanceOf } from './expected-violations.ts';
import { findingLines } from './findings/finding-lines.ts';
import type { Cell, ExpectedViolation, Gate, Policy } from './gate.ts';

/** `missed-limit`: valid, but it missed a threshold of the policy. `expected`: a violation that the policy accepts. */
export type CellState = Conclusion | 'missed-limit' | 'expected' | 'not-run';

export interface CellOutcome {
  readonly cell: Cell;
  readonly state: CellState;
  /** What decided the state; absent if the cell was not run. */
  readonly attempt?: Attempt;
  /** Runs that were repeated because the harness had failed. */
  readonly retries: number;
  /** The reason for the state, in addition to the sentence of the run. */
  readonly note?: string;
  /** Entries for the configuration file that would accept the violation. */
  readonly entries?: readonly ExpectedViolation[];
}

export interface GateVerdict {
  readonly conclusion: Conclusion;
  /** `part 1 of 2`, if other machines run the rest of the cells. */
  readonly part?: string;
  readonly sentence: string;
  readonly cells: readonly CellOutcome[];
  readonly policy: Policy;
  /** What the policy requires and the gate did not do. */
  readonly missing: readonly string[];
  /** One line for each saved finding. */
  readonly findings: readonly string[];
  /** Observations that do not change the verdict, such as an unexpected pass. */
  readonly notes: readonly string[];
}

/** `today` is an ISO date. The cells of other shards are left out. */
export function concludeGate(gate: Gate, today: string): GateVerdict {
  const checked = shardOf(gate).map((cell) => cellOutcome(cell, gate, today));
  const failed = new Set(
    checked.flatMap(({ cell, attempt }) =>
      attempt?.conclusion === 'violation' ? (cell.finding?.name ?? []) : [],
    ),
  );
  // One failure of a finding is enough, and its other tries are left out.
  const cells = checked.filter(
    ({ cell, state }) => state !== 'not-run' || !failed.has(cell.finding?.name ?? ''),
  );
  const missing = [
    ...missingNames('workload', gate.policy.requiredWorkloads, cells, ({ workload }) => [workload]),
    ...missingNames('fault', gate.policy.requiredFaults, cells, ({ faults }) => faults),
    ...missingImage(gate.policy.image, cells),
  ];
  const { shard } = gate;
  const part = shard && `part ${shard.index} of ${shard.count}`;
  const states = new Set(cells.map(({ state }) => state));
  const isLacking = missing.length > 0 || isIncomplete(cells, gate);
  const conclusion = conclusionOf(states, gate.ended === 'interrupted', isLacking);
  const absent = cells.filter(({ state }) => state === 'not-run').length;
  const counts = `${plural(cells.length, gate.isRepetition === true ? 'run' : 'test')}: ${countsText(cells)}`;
  const left = absent > 0 && (gate.ended === 'budget' || gate.ended === 'failure');
  const lacking = missing.length === 0 ? '' : `; missing: ${missing.join(', ')}`;
  return {
    conclusion,
    ...(part !== undefined && { part }),
    sentence: `${words[conclusion]}: ${part === undefined ? '' : `${part}: `}${counts}${left ? ` (skipped by ${gate.ended === 'budget' ? '--budget' : '--until-failure'})` : ''}${lacking}`,
    cells,
    policy: gate.policy,
    missing,
    findings: findingLines(cells, today),
    notes: unexpectedPasses(cells, gate.policy, today),
  };
}

export function shardOf({ cells, shard }: Gate): readonly Cell[] {
  if (shard === undefined) return cells;
  const { index, count } = shard;
  // Shifted by one in each round, because every count-th cell can have the same environment and take as long.
  return cells.filter((_, i) => (i + Math.floor(i / count)) % count === index - 1);
}

export function cellOutcome(cell: Cell, { results, policy }: Gate, today: string): CellOutcome {
  const attempts = results[cell.name]?.attempts ?? [];
  const attempt = attempts.find(({ conclusion }) => conclusion === 'violation') ?? attempts.at(-1);
  if (attempt === undefined) return { cell, state: 'not-run', retries: 0 };
  const checked = { cell, attempt, retries: attempts.length - 1 };
  if (attempt.conclusion === 'violation') {
    const known = (policy.expectedViolations ?? []).filter((each) => isAbout(each, cell));
    const { isAccepted, ...why } = acceptanceOf(attempt, known, today);
    return { ...checked, state: isAccepted ? 'expected' : 'violation', ...why };
  }
  if (attempt.conclusion !== 'valid') return { ...checked, state: attempt.conclusion };
  // Its faults are a large part of its time.
  if (cell.finding !== undefined) return { ...checked, state: 'valid' };
  const missed = missedLimit(attempt, policy);
  return missed === undefined ? { ...checked, state: 'valid' } : { ...checked, ...missed };
}

function missedLimit(
  { availability, recoveryMs }: Attempt,
  { leastAvailability, longestRecoveryMs }: Policy,
): Pick<CellOutcome, 'state' | 'note'> | undefined {
  if (leastAvailability !== undefined && (availability ?? 0) < leastAvailability) {
    const note = `availability was ${percentText(availability ?? 0)}, below the required ${percentText(leastAvailability)}`;
    return { state: 'missed-limit', note };
  }
  if (longestRecoveryMs !== undefined && recoveryMs !== undefined && recoveryMs > longestRecoveryMs)
    return {
      state: 'missed-limit',
      note: `recovery took ${recoveryMs} ms, more than the allowed ${longestRecoveryMs} ms`,
    };
  return undefined;
}

/** Rounded down, so that a value below a threshold never looks equal to it. */
export function percentText(share: number): string {
  return `${Math.floor(share * 1e4 + 1e-6) / 100} %`;
}

export function isAbout(known: ExpectedViolation, cell: Cell): boolean {
  return (
    (['test', 'workload', 'system', 'environment'] as const).every(
      (name) => known[name] === undefined || known[name] === cell[name],
    ) &&
    (known.fault === undefined || cell.faults.includes(known.fault))
  );
}

/** Tests skipped by `--budget` or `--until-failure` do not make the gate unknown, unless nothing ran. */
function isIncomplete(cells: readonly CellOutcome[], { ended }: Gate): boolean {
  const absent = cells.filter(({ state }) => state === 'not-run').length;
  return absent === cells.length || (absent > 0 && ended === undefined);
}

/** A name is covered by a cell with a verdict: a valid one proves that its faults took effect. */
function missingNames(
  what: string,
  required: readonly string[] = [],
  cells: readonly CellOutcome[],
  namesOf: (cell: Cell) => readonly string[],
): readonly string[] {
  const covered = new Set(cells.filter(hasVerdict).flatMap(({ cell }) => namesOf(cell)));
  return required.filter((name) => !covered.has(name)).map((name) => `the required ${what} ${name}`);
}

export function hasVerdict({ state }: CellOutcome): boolean {
  return state !== 'not-run' && state !== 'harness-failure' && state !== 'unknown';
}

/** The Docker images that were tested, with their IDs. */
export function imagesOf(cells: readonly CellOutcome[]): readonly string[] {
  return [...new Set(cells.flatMap(({ attempt }) => attempt?.image ?? []))];
}

export function missingImage(released: string | undefined, cells: readonly CellOutcome[]): readonly string[] {
  if (released === undefined) return [];
  const tested = imagesOf(cells);
  const others = tested.filter((image) => !image.includes(`sha256:${released.replace(/^sha256:/, '')}`));
  if (tested.length > 0 && others.length === 0) return [];
  return [`a test of the image ${released}${others.length === 0 ? '' : ` instead of ${others.join(', ')}`}`];
}

function conclusionOf(
  states: ReadonlySet<CellState>,
  isInterrupted: boolean,
  isLacking: boolean,
): Conclusion {
  if (states.has('violation') || states.has('missed-limit')) return 'violation';
  if (states.has('harness-failure')) return 'harness-failure';
  if (isInterrupted) return 'interrupted';
  return states.has('unknown') || isLacking ? 'unknown' : 'valid';
}

const words: Readonly<Record<Conclusion, string>> = {
  valid: 'VALID',
  violation: 'INVALID',
  unknown: 'UNKNOWN',
  'harness-failure': 'HARNESS FAILURE',
  interrupted: 'INTERRUPTED',
};

/** The worst first. */
export const stateNames: Readonly<Record<CellState, string>> = {
  violation: 'invalid',
  'missed-limit': 'missed a threshold',
  'harness-failure': 'harness failure',
  interrupted: 'interrupted',
  unknown: 'unknown',
  expected: 'invalid as expected',
  valid: 'valid',
  'not-run': 'not run',
};

const gravity: readonly CellState[] = Object.keys(stateNames) as CellState[];

/** The tests that ran and are not valid, worst first. */
export function troubledCells(cells: readonly CellOutcome[]): readonly CellOutcome[] {
  return cells
    .filter(({ state }) => state !== 'valid' && state !== 'not-run')
    .sort((a, b) => gravity.indexOf(a.state) - gravity.indexOf(b.state));
}

/** `1 invalid, 11 valid`. */
export function countsText(cells: readonly CellOutcome[]): string {
  return Object.entries(stateNames)
    .map(([state, name]) => [cells.filter((each) => each.state === state).length, name] as const)
    .filter(([count]) => count > 0)
    .map(([count, name]) => `${count} ${name}`)
    .join(', ');
}

function unexpectedPasses(
  cells: readonly CellOutcome[],
  { expectedViolations = [] }: Policy,
  today: string,
): readonly string[] {
  return expectedViolations
    .filter((known) => {
      const about = cells.filter(({ cell, state }) => isAbout(known, cell) && state !== 'not-run');
      return today <= known.until && about.length > 0 && about.every(({ state }) => state === 'valid');
    })
    .map(({ reason }) => `an expected violation did not occur: ${reason}`);
}
