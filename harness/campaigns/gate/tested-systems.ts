// A gate's results by system. What one system has shown says nothing about another.

import { type Extent, sumOfExtents } from '../../../checkers/coverage/extent.ts';
import { addUp, type Item, itemsOf, listsOf } from '../../../checkers/items.ts';
import type { UncheckedItem } from '../../../checkers/unchecked-item.ts';
import type { ListedEvent } from '../../../reports/model/verdict/excused-events.ts';
import { defined } from '../../core/defined.ts';
import { type Campaign, excusedOf } from '../fuzz/campaign.ts';
import { campaignKind } from '../fuzz/campaign-directory.ts';
import { raftOmissions } from '../fuzz/raft-omissions.ts';
import { systemText } from '../fuzz/reports/breakage.ts';
import type { Attempt } from '../runner/attempt.ts';
import type { Gate } from './gate.ts';
import { hasVerdict, type TestOutcome } from './test-outcome.ts';

export interface TestedSystem {
  readonly name: string;
  /** Such as ` (etcd)`, to follow a title. Empty if the gate has no other system. */
  readonly label: string;
  readonly tests: readonly TestOutcome[];
  readonly campaign: Campaign | undefined;
  /** The excused events of all its attempts and trials. */
  readonly excused: readonly ListedEvent[];
  /** What those and its campaign have left unchecked. */
  readonly omissions: readonly UncheckedItem[];
  /** The sum over its runs with a verdict. Undefined if one of them has none. */
  readonly extent: Extent | undefined;
}

export function testedSystems(allTests: readonly TestOutcome[], gate: Gate): readonly TestedSystem[] {
  const names = systemNames(allTests, gate);
  return names.map((name) => {
    const tests = allTests.filter(({ testCase }) => testCase.system === name);
    const campaign = gate.campaign?.plan.system === name ? gate.campaign : undefined;
    const attempts = tests.flatMap(({ testCase }) => gate.results[testCase.name]?.attempts ?? []);
    const extents = tests.filter(hasVerdict).map(({ attempt }) => attempt?.extent);
    const { checklist, excused = [], omissions = [] } = listsOf(addUp(itemsOfRuns(attempts, campaign)));
    return {
      name,
      label: names.length > 1 ? ` (${systemText(name)})` : '',
      tests,
      campaign,
      excused,
      omissions: [...omissions.map((gap) => withScope(gap, attempts)), ...raftOmissions(checklist)],
      extent: sumOfExtents(campaign === undefined ? extents : [...extents, campaign.extent]),
    };
  });
}

/** Before a campaign has run, only the path of its adapter is known. */
function systemNames(tests: readonly TestOutcome[], { campaign, fuzz }: Gate): readonly string[] {
  const fuzzed = campaign?.plan.system ?? (tests.length === 0 ? fuzz?.['system']?.toString() : undefined);
  return [
    ...new Set([...tests.map(({ testCase }) => testCase.system), ...(fuzzed === undefined ? [] : [fuzzed])]),
  ];
}

function itemsOfRuns(attempts: readonly Attempt[], campaign: Campaign | undefined): readonly Item[] {
  const ofTests = attempts.flatMap(({ checklist, excused = [], omissions, folder }) =>
    itemsOf({
      checklist,
      omissions,
      excused: excused.map((event) => ({ ...event, ...defined({ run: folder }) })),
    }),
  );
  if (campaign === undefined) return ofTests;
  const { verdict, omissions = [] } = campaign;
  return [...ofTests, ...verdict.checklist, ...excusedOf(campaign, `${campaignKind}/`), ...omissions];
}

/** The headline must not deny what a valid test of several nodes may have shown. */
function withScope(gap: UncheckedItem, attempts: readonly Attempt[]): UncheckedItem {
  const mayShowIt = ({ conclusion, extent, omissions = [] }: Attempt): boolean =>
    conclusion === 'valid' &&
    extent?.nodes.some((count) => count > 1) === true &&
    omissions.every(({ name }) => name !== gap.name);
  return gap.isInHeadline && attempts.some(mayShowIt) ? { ...gap, name: `${gap.name} in some runs` } : gap;
}
