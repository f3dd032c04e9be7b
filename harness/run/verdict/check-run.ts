// Combines all of a run's checkers. Used both at the end of a run and when a saved run is checked again.

import { type Budget, type Checker, type CheckResult, compose } from '../../../checkers/checker.ts';
import { type Goal } from '../../../checkers/checklist.ts';
import { withConsistency } from '../../../checkers/consistency/with-consistency.ts';
import { type CoveragePlan, coverage } from '../../../checkers/coverage/coverage.ts';
import { liveness, livenessResult } from '../../../checkers/faults/liveness.ts';
import { unrecoveredNodesResult } from '../../../checkers/faults/unrecovered-nodes.ts';
import type { History } from '../../../checkers/history/history.ts';
import { stats } from '../../../checkers/stats.ts';
import type { MessageCount, UnexpectedExit } from '../../core/environment.ts';
import { type System } from '../../core/system.ts';
import { forbiddenPatterns } from '../../core/system-roles.ts';
import { type Assertion, assertionChecker, assertionsPart } from '../assertions/assertions.ts';
import { invariantChecker, invariants } from '../status/invariant-checker.ts';
import type { StatusLine } from '../status/status-file.ts';
import { type CostLimits, withCosts } from './costs.ts';
import { isOfCrash } from './crash-lines.ts';
import { crashChecker } from './crashes.ts';
import { type ForbiddenLine, forbiddenLineChecker } from './forbidden-lines.ts';
import { type NodeReturn, nodeReturnChecker, nodesCheck } from './node-returns.ts';

export interface RunChecks extends CoveragePlan {
  readonly checker: Checker;
  /** Additional checkers, reported after the main one. */
  readonly besides?: readonly Checker[];
  /** The name of the objects' model, or of a checker that has none. */
  readonly model: string;
  readonly isPartial: boolean;
  /** What `--allow` accepts besides the workload's anomalies: `liveness`, invariants and assertions. */
  readonly allow?: readonly string[] | undefined;
  /** Compute only the verdict, and skip finding out which weaker guarantees still hold. */
  readonly verdictOnly?: boolean;
  readonly exits: readonly UnexpectedExit[];
  /** Absent if the system declares no forbidden log lines. */
  readonly forbiddenLines?: readonly ForbiddenLine[];
  /** Absent if the system has no `status`. */
  readonly statusLines?: readonly StatusLine[] | undefined;
  /** Absent if the run ended early, and in runs of earlier versions. */
  readonly nodeReturns?: readonly NodeReturn[] | undefined;
  /** Absent if the store wrote none. */
  readonly assertions?: readonly Assertion[] | undefined;
  /** Absent if the environment saw no messages. */
  readonly messageCounts?: readonly MessageCount[];
  readonly costLimits?: CostLimits;
}

/** The checks that every run gets. They must not overwrite a user's checker with the same name. */
const standardParts = [
  'crashes',
  liveness,
  nodesCheck,
  'logs',
  invariants,
  assertionsPart,
  'stats',
  'coverage',
  'costs',
];

function partName({ name }: Checker): string {
  return standardParts.includes(name) ? `custom ${name}` : name;
}

/** The checks that a run of this system must pass, besides the workload's own, which `faultline check` may replace. */
export function checkGoals(system: System, nodes: readonly string[]): readonly Goal[] {
  const names = [
    'crashes',
    ...(forbiddenPatterns(system, nodes).size > 0 ? ['logs'] : []),
    ...(system.status ? [invariants] : []),
  ];
  return names.map((name) => ({ kind: 'check', name }));
}

export async function checkRun(history: History, checks: RunChecks, budget: Budget): Promise<CheckResult> {
  const { checker, besides = [], exits, statusLines, assertions, allow = [] } = checks;
  const nodes = nodesOf(history, checks);
  const forbiddenLines = checks.forbiddenLines?.filter((line) => !isOfCrash(line, exits));
  const stall = livenessResult(history, allow.includes(liveness)) ?? unrecoveredNodesResult(history);
  const checked = await compose({
    ...Object.fromEntries([checker, ...besides].map((each) => [partName(each), each])),
    crashes: crashChecker(exits, nodes),
    ...(stall && { [liveness]: { name: liveness, check: async () => stall } }),
    ...(checks.nodeReturns && {
      [nodesCheck]: nodeReturnChecker(checks.nodeReturns, {
        isAllowed: allow.includes(liveness),
        stall: stall?.validity,
      }),
    }),
    ...(forbiddenLines && { logs: forbiddenLineChecker(forbiddenLines, nodes, exits.length > 0) }),
    ...(statusLines && { [invariants]: invariantChecker(statusLines, allow) }),
    ...(assertions && { [assertionsPart]: assertionChecker(assertions, allow) }),
    stats: stats(),
    coverage: coverage(checks),
  }).check(history, budget, { isPartial: checks.isPartial });
  const result = withCosts(checked, history, checks);
  return checks.verdictOnly === true ? result : withConsistency(result, history, checks, budget);
}

/** The node names that a crash or a forbidden line may mention. */
export function nodesOf(
  history: History,
  {
    exits,
    forbiddenLines = [],
  }: {
    readonly exits: readonly { readonly node: string }[];
    readonly forbiddenLines?: readonly ForbiddenLine[];
  },
): readonly string[] {
  const nodes = new Set([...exits, ...forbiddenLines].map(({ node }) => node));
  if (nodes.size > 0)
    for (let index = 0; index < history.length; index++) nodes.add(history.node(index) ?? '');
  return [...nodes];
}
