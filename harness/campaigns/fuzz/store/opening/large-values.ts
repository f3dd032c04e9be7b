// The part of the opening with large values. No other trial has them, since they can triple what a store costs.

import { unchecked } from '../../../../../checkers/unchecked-item.ts';
import type { NodeName } from '../../../../core/environment.ts';
import { UsageError } from '../../../../core/errors.ts';
import { awaitWriteCall } from '../../../../nemesis/await-write.ts';
import { isTurnedOff } from '../../../../plan/additions/table.ts';
import { planConfig } from '../../../../plan/plan-config.ts';
import { trialConfig } from '../draw-test.ts';
import type { StoreSearch } from '../search-space.ts';
import { type Aim, aimAt, atAll, atFollower, firstAim, type OpeningSearch } from './aims.ts';
import { awaitMajority, briefMs, crashes, type Script, type Step, strike } from './parts.ts';

/** Below the limits that stores commonly have for one value, such as 512 KiB. */
const preferredBytes = 400 * 1024;
/** Long enough to pass all values on to a follower, or to put them in a snapshot. */
const transferMs = 1_000;

/** Adds the size of the values, or else the reason why the campaign cannot have them although its store can. */
export async function withLargeValues(
  search: StoreSearch,
  maxValueBytes: number | undefined,
): Promise<StoreSearch> {
  const workload = search.workloads.find(({ name }) => name === 'register');
  if (maxValueBytes === undefined || workload === undefined) return search;
  if (isTurnedOff('size-search', search.fixed)) return leftOut(search, '--without turns off size-search');
  const largeValueBytes = Math.min(preferredBytes, maxValueBytes);
  try {
    await planConfig(
      trialConfig(search, workload, 0, { nodes: search.nodes ?? 3, nemesis: ['none'], largeValueBytes }),
    );
    return { ...search, largeValueBytes };
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    return leftOut(search, error.message);
  }
}

function leftOut(search: StoreSearch, why: string): StoreSearch {
  const omission = unchecked({ level: 'detail', name: 'large values', why });
  return { ...search, leftOut: [...(search.leftOut ?? []), omission] };
}

export function largeValues(search: OpeningSearch): Script {
  const { largeValueBytes } = search;
  if (largeValueBytes === undefined) return { steps: [] };
  const restart = strike(firstAim(search, crashes, atAll), briefMs);
  return {
    // The wait for a write lasts until all values are written.
    steps: [...withFollowerAway(search, [awaitWriteCall, transferMs]), ...restart],
    onlyWorkload: 'register',
    opTimeoutMs: 2 * transferMs,
    // Some stores rewrite all of their data on each write.
    load: { largeValueBytes, rate: 20 },
  };
}

/**
 * The node is chosen by name, so that the second fault can spare it. It returns as a follower even if it led. It is the first node,
 * because the values are read back through that one.
 */
function withFollowerAway(search: OpeningSearch, writing: readonly Step[]): readonly Step[] {
  const { nodeNames, roles, timing, declaresMajority } = search;
  if (nodeNames.length < 3 || roles.length > 1) return writing;
  const mayFailOver = timing?.failoverMs !== undefined || declaresMajority === true;
  const away = mayFailOver ? takeAway(search, nodeNames.slice(0, 1)) : firstAim(search, crashes, atFollower);
  if (away === undefined) return writing;
  const minority = nodeNames.slice(Math.floor(nodeNames.length / 2) + 1);
  const others = mayFailOver ? takeAway(search, minority) : undefined;
  return [...strike(away, ...writing), transferMs, ...strike(others, awaitMajority)];
}

function takeAway(search: OpeningSearch, nodes: readonly NodeName[]): Aim | undefined {
  return (
    firstAim(search, crashes, (_, fault) => aimAt(search, fault, [...nodes])) ??
    aimAt(search, 'partition', [nodes, search.nodeNames.filter((name) => !nodes.includes(name))])
  );
}
