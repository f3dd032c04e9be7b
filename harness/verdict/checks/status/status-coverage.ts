// Determines which invariants the status samples of a run could have shown to be broken.

import { list } from '../../../../checkers/linearizability/explain/describe-operation.ts';
import { isSample, type StatusLine, type StatusSample } from '../../../facts/status-lines.ts';
import {
  counterNames,
  counters,
  hasBothIndexes,
  isLeader,
  matchIndexPairs,
  samplesByNode,
} from './invariants.ts';

export interface StatusCoverage {
  /** The invariants for which there were samples to compare, as clauses. */
  readonly checked: readonly string[];
  /** What the adapter seems to expect to be checked but was not, each with the reason. */
  readonly gaps: readonly string[];
}

export function statusCoverage(lines: readonly StatusLine[]): StatusCoverage {
  const samples = lines.filter(isSample);
  const isCluster = new Set(lines.map(({ node }) => node)).size > 1;
  const parts = [isCluster ? leaders(samples) : {}, indexes(samples), hashes(samples), silentNodes(lines)];
  return {
    checked: parts.flatMap(({ checked = [] }) => checked),
    gaps: parts.flatMap(({ gaps = [] }) => gaps),
  };
}

function leaders(samples: readonly StatusSample[]): Partial<StatusCoverage> {
  const roles = new Set(samples.flatMap(({ role }) => (role === undefined ? [] : `"${role}"`)));
  if (roles.size === 0) return {};
  const usable = samples.filter(({ term, role }) => term !== undefined && role !== undefined);
  const gap = (reason: string) => ({ gaps: [`one leader per term was not checked, because ${reason}`] });
  if (usable.length === 0) return gap('status returned a role without a term');
  if (!usable.some(isLeader)) return gap(`the role was never "leader", only ${list([...roles].slice(0, 5))}`);
  if (samplesByNode(usable).length < 2) return gap('only one node reported its role');
  return { checked: ['one leader per term'] };
}

function indexes(samples: readonly StatusSample[]): Partial<StatusCoverage> {
  const compared = counters.filter((counter) =>
    hasSeries(
      2,
      samples.filter((sample) => sample[counter] !== undefined),
    ),
  );
  const comparesMatch = samplesByNode(samples).some((own) => matchIndexPairs(own).length > 0);
  const names = [
    ...compared.map((counter) => counterNames[counter]),
    ...(comparesMatch ? ['match index'] : []),
  ];
  const hasMatch = samples.some(({ matchIndex }) => matchIndex !== undefined);
  return {
    checked: [
      ...(names.length > 0 ? [`no regression of ${names.join(' or ')}`] : []),
      ...(hasSeries(3, samples.filter(hasBothIndexes)) ? ['only committed entries applied'] : []),
    ],
    gaps:
      hasMatch && !comparesMatch
        ? ['match indexes were not checked, because no leader reported them twice in one term']
        : [],
  };
}

/** Whether some node gave this many samples without a restart. */
function hasSeries(length: number, samples: readonly StatusSample[]): boolean {
  return samplesByNode(samples).some((own) =>
    own.some(({ incarnation }, i) => own[i + length - 1]?.incarnation === incarnation),
  );
}

function hashes(samples: readonly StatusSample[]): Partial<StatusCoverage> {
  const firsts = new Map<string, StatusSample>();
  const compared = new Set<string>();
  for (const sample of samples) {
    if (sample.hashAt === undefined) continue;
    const position = JSON.stringify([sample.group, sample.hashAt]);
    const first = firsts.getOrInsert(position, sample);
    if (first.node !== sample.node || first.incarnation !== sample.incarnation) compared.add(position);
  }
  if (compared.size > 0)
    return { checked: [`equal hashes at ${compared.size} ${compared.size === 1 ? 'index' : 'indexes'}`] };
  return firsts.size === 0
    ? {}
    : { gaps: ['hashes were not compared, because no two nodes reported one at the same index'] };
}

function silentNodes(lines: readonly StatusLine[]): Partial<StatusCoverage> {
  const answered = new Set(lines.filter(isSample).map(({ node }) => node));
  return {
    gaps: lines.flatMap((line) =>
      isSample(line) || answered.has(line.node) ? [] : `${line.node} never returned a status: ${line.error}`,
    ),
  };
}
