// What a violation means for the users of a system, for a headline: "log-store loses writes after a power loss".

import { list } from '../../../../checkers/linearizability/explain/describe-operation.ts';
import { plural } from '../../../../checkers/plural.ts';
import { shortened } from '../../../../reports/text/safe-text.ts';
import type { Violation } from '../../runner/attempt.ts';
import { type Campaign, newFindings } from '../campaign.ts';
import { groupFindings } from '../finding-groups.ts';
import { isTimedFault } from './campaign-facts.ts';

export interface Breakage {
  readonly system: string;
  readonly what: string;
  /** Empty, or a clause with a leading space. */
  readonly circumstances: string;
}

const maxFaults = 3;

/** The first pattern that matches a signature says what the system does. */
const symptoms: readonly (readonly [RegExp, string])[] = [
  [/^lost-(?:write|append)$/, 'loses writes'],
  [/^lost-element$/, 'loses elements'],
  [/^stale-read$/, 'returns stale reads'],
  [/^reads-backwards$/, 'returns older values after newer ones'],
  [/^never-written$/, 'returns values that were never written'],
  [/^failed-took-effect$/, 'applies operations that it reported as failed'],
  [/^reads-disagree$/, 'returns reads that contradict each other'],
  [/^double-cas$/, 'lets two compare-and-sets succeed on one value'],
  [/^failed-cas$/, 'rejects a compare-and-set that should succeed'],
  [/^taken-twice$/, 'hands out a value twice'],
  [/^appended-twice$/, 'appends a value twice'],
  [/^applied-twice$/, 'applies a call twice'],
  [/^out-of-order$/, 'returns values out of order'],
  [/^wrongly-empty$/, 'returns nothing although it holds values'],
  [/^resurrected-element$/, 'brings back removed elements'],
  [/^impossible-count$/, 'miscounts'],
  [/^wrong-total$/, 'changes the total balance'],
  [/^torn-read$/, 'shows half of a change'],
  [/^cycle$/, 'breaks isolation'],
  [/^(G[\w-]+)$/, 'breaks isolation, with the anomaly $1'],
  [/^two-holders$/, 'grants a lock twice'],
  [/^released-by-another$/, "lets a client release another's lock"],
  [/^token-went-back$/, 'issues fencing tokens out of order'],
  [/^stale-write$/, 'accepts writes from a former lock holder'],
  [/^watch: missed$/, 'skips watch events'],
  [/^watch: overtaken$/, "reports a watch's progress too early"],
  [/^watch: unordered$/, 'delivers watch events out of order'],
  [/^watch: duplicated$/, 'delivers watch events twice'],
  [/^watch: .*/, 'delivers wrong watch events'],
  [/^a healthy majority served nothing$/, 'stalls although a majority is healthy'],
  [/^no read was served without a write$/, 'serves no reads until a client writes'],
  [/^crash(?:es$|: .*)/s, 'crashes'],
  [/^liveness$/, 'does not recover'],
  [/^down: .* \(slow\)$/s, 'has a node that stays slow'],
  [/^acknowledged data cannot be read$/, 'cannot read data that it has acknowledged'],
  [/^(?:nodes$|down: .*)/s, 'has a node that does not recover'],
  [/^(?:property|invariant): (.*)/s, 'violates "$1"'],
  [/^(action|assertion): (.*)/s, 'fails the $1 "$2"'],
  [/^log: (.*)/s, 'logs "$1"'],
  [/^other$/, 'has a violation'],
  [/^(.*)/s, 'has a violation ($1)'],
];

const faultEvents = new Map([
  ['power', 'a power loss'],
  ['kill', 'a kill'],
  ['pause', 'a pause'],
  ['partition', 'a partition'],
  ['disk-error', 'a disk error'],
  ['clock', 'clock skew'],
  ['upgrade', 'an upgrade'],
]);

export function breakagesIn(campaign: Campaign): readonly Breakage[] {
  return groupFindings(newFindings(campaign)).map(([finding]) => {
    const { signature, first, shortest, commonFaults: all = [] } = finding;
    const commonFaults = all.some((name) => isTimedFault(name, campaign.plan)) ? [] : all;
    // A trial ends at its violation, so the faults that took effect in it came first.
    const event = commonFaults.length === 1 ? faultEvents.get(commonFaults[0] ?? '') : undefined;
    return {
      system: campaign.plan.system,
      what: symptomOf(signature, [first, shortest]),
      circumstances: `${event === undefined ? faultsClause('fuzzing', commonFaults) : ` after ${event}`}${mutantClause(campaign.plan.mutant)}`,
    };
  });
}

/** The headline without its subject. */
export function breakageText(first: Breakage, others: readonly Breakage[]): string {
  const more = new Set(others.map(({ system, what }) => `${system} ${what}`));
  more.delete(`${first.system} ${first.what}`);
  const second = others.find(({ system, what }) => system === first.system && what !== first.what);
  if (more.size === 1 && second !== undefined)
    return `${first.what}${first.circumstances}, and ${second.what}`;
  const rest = more.size === 0 ? '' : ` (and ${plural(more.size, 'other problem')})`;
  return `${first.what}${first.circumstances}${rest}`;
}

export function systemText(name: string): string {
  return name === 'register' ? 'the built-in register' : shortened(name, 80);
}

/** `examples` are violations with this signature. */
export function symptomOf(
  signature: string,
  examples: readonly Pick<Violation, 'missesDelete' | 'suspectedLoss'>[],
): string {
  if (examples.length > 0 && examples.every(({ missesDelete }) => missesDelete))
    return 'brings back deleted keys';
  if (examples.length > 0 && examples.every(({ suspectedLoss }) => suspectedLoss !== undefined))
    return 'is missing writes';
  const [pattern = '', text = ''] = symptoms.find(([each]) => each.test(signature)) ?? [];
  return shortened(signature, 120).replace(pattern, text);
}

export function faultsClause(where: string, faults: readonly string[]): string {
  return faults.length === 0 || faults.length > maxFaults ? '' : ` in ${where} with ${list(faults)} faults`;
}

/** Without it, a headline would blame the system for an injected bug. */
export function mutantClause(mutant: string | undefined): string {
  return mutant === undefined ? '' : ` [mutant ${shortened(mutant, 80)}]`;
}
