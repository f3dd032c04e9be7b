// Turns the status samples of a run, and its comparisons of the members, into a check result.

import { type Checker, type CheckResult, distinctViolations } from '../../../../checkers/checker.ts';
import { faultCalls } from '../../../../checkers/faults/fault-spans.ts';
import type { History } from '../../../../checkers/history/history.ts';
import { list } from '../../../../checkers/linearizability/explain/describe-operation.ts';
import { plural } from '../../../../checkers/plural.ts';
import type { Period } from '../../../../checkers/raft/stale-senders.ts';
import { membershipCalls } from '../../../facts/membership-calls.ts';
import { isSample, type StatusLine } from '../../../facts/status-lines.ts';
import { invariants } from '../../names/signatures.ts';
import { damagedNodes } from '../../record/damaged-nodes.ts';
import { type BrokenInvariant, brokenInvariants } from './invariants.ts';
import { memberComparisons } from './member-invariant.ts';
import { statusCoverage } from './status-coverage.ts';

const maxDetails = 50;

/** `allLines` is undefined if the system has no `status`. `allow` names the invariants that the store may break. */
export function invariantChecker(
  allLines: readonly StatusLine[] | undefined,
  allow: readonly string[] = [],
): Checker {
  return {
    name: invariants,
    async check(history, _budget, recording) {
      // A node whose files were corrupted may report anything.
      const damaged = damagedNodes(history);
      const lines = (allLines ?? []).filter(({ node }) => !damaged.has(node));
      const samples = lines.filter(isSample);
      const changes = membershipChanges(history);
      const members = memberComparisons(history);
      const broken = [...Map.groupBy(samples, ({ group }) => group).values()]
        .flatMap((group) => brokenInvariants(group, changes, recording?.isPartial))
        .concat(members.broken)
        .sort((a, b) => a.time - b.time);
      const forbidden = broken.filter(({ invariant }) => !allow.includes(invariant));
      if (forbidden.length > 0) return invalidResult(forbidden);
      if (allLines !== undefined && samples.length === 0)
        return { validity: 'unknown', summary: whyNoSamples(allLines) };
      return resultWithoutViolation(allLines && lines, members.count, broken);
    },
  };
}

function whyNoSamples(lines: readonly StatusLine[]): string {
  if (lines.some(isSample)) return 'status could not be checked: every node that returned one was corrupted';
  const [reason = 'no status was sampled'] = lines.flatMap((line) => (isSample(line) ? [] : line.error));
  return `status never returned a result: ${reason}`;
}

function membershipChanges(history: History): readonly Period[] {
  return faultCalls(history)
    .filter(({ f }) => [...membershipCalls.from, ...membershipCalls.to].includes(f))
    .map(({ index, completion }) => ({ from: history.time(index), to: history.time(completion) }));
}

function invalidResult(broken: readonly BrokenInvariant[]): CheckResult {
  const violations = distinctViolations(
    broken.map(({ invariant, sentence }) => ({ name: invariant, sentence })),
  );
  const firsts = violations.flatMap(({ name }) => broken.find(({ invariant }) => invariant === name) ?? []);
  return {
    validity: 'invalid',
    summary: violations.map(({ name, sentence }) => `${sentence} (${name})`).join('; '),
    violations,
    details: [...new Set([...firsts, ...broken])].slice(0, maxDetails),
  };
}

function resultWithoutViolation(
  lines: readonly StatusLine[] | undefined,
  comparisons: number,
  allowed: readonly BrokenInvariant[],
): CheckResult {
  const { checked, gaps } = lines === undefined ? { checked: [], gaps: [] } : statusCoverage(lines);
  const samples = lines?.filter(isSample).length ?? 0;
  const counts = [
    ...(lines === undefined ? [] : [plural(samples, 'status sample')]),
    ...(comparisons === 0 ? [] : [`${plural(comparisons, 'comparison')} of the members`]),
  ];
  const names = [...new Set(allowed.map(({ invariant }) => invariant))];
  if (lines !== undefined && checked.length === 0 && names.length === 0) {
    const reasons = gaps.length > 0 ? gaps : ['no node returned a term, an index or a hash twice'];
    return {
      validity: 'unknown',
      summary: `no invariant could be checked with ${counts[0]}: ${reasons.join('; ')}`,
    };
  }
  const all = [...checked, ...(comparisons === 0 ? [] : ['the same members on all nodes'])];
  const held = names.length === 0 ? list(all) : 'only allowed violations';
  const caveats = [...(names.length === 0 ? [] : [`broken but allowed: ${list(names)}`]), ...gaps];
  return {
    validity: 'valid',
    summary: [`${list(counts)}: ${held}`, ...caveats].join('; '),
    evidence: { count: samples + comparisons, unit: 'samples' },
    ...(caveats.length > 0 && { caveat: caveats.join('; ') }),
  };
}
