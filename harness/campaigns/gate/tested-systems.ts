// A gate's results by system. What one system has shown says nothing about another.

import { type Extent, sumOfExtents } from '../../../checkers/coverage/extent.ts';
import { distinctEvents } from '../../../checkers/excused-event.ts';
import type { ListedEvent } from '../../../reports/model/verdict/excused-events.ts';
import { defined } from '../../core/defined.ts';
import { withoutCheckedFailover } from '../../verdict/checks/judge-failover.ts';
import { unshownReplication } from '../../verdict/excuses/listed-excuses.ts';
import { withoutReadSettings } from '../../verdict/notes/unused-settings.ts';
import { type Campaign, excusedOf } from '../fuzz/campaign.ts';
import { campaignKind } from '../fuzz/campaign-directory.ts';
import { withoutCheckedRules } from '../fuzz/raft-omissions.ts';
import { systemText } from '../fuzz/reports/breakage.ts';
import type { Attempt } from '../runner/attempt.ts';
import type { Gate } from './gate.ts';
import { hasReadSetting } from './read-settings.ts';
import { hasVerdict, type TestOutcome } from './test-outcome.ts';

export interface TestedSystem {
  readonly name: string;
  /** Such as ` (etcd)`, to follow a title. Empty if the gate has no other system. */
  readonly label: string;
  readonly tests: readonly TestOutcome[];
  readonly campaign: Campaign | undefined;
  /** The excused events of all its attempts and trials. */
  readonly excused: readonly ListedEvent[];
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
    return {
      name,
      label: names.length > 1 ? ` (${systemText(name)})` : '',
      tests,
      campaign,
      excused: withoutReadSettings(excusedIn(attempts, campaign), (event) =>
        hasReadSetting(tests, campaign, event),
      ),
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

function excusedIn(attempts: readonly Attempt[], campaign: Campaign | undefined): readonly ListedEvent[] {
  const events = distinctEvents([
    ...attempts.flatMap(({ excused = [], folder }) =>
      excused.map((event) => ({ ...event, ...defined({ run: folder }) })),
    ),
    ...(campaign === undefined ? [] : excusedOf(campaign, `${campaignKind}/`)),
  ]);
  const items = [...attempts, campaign?.verdict].flatMap((each) => each?.checklist ?? []);
  return withoutCheckedFailover(withoutCheckedRules(events, items), items).map((event) =>
    event.excuse === unshownReplication.id && attempts.some(mayShowReplication)
      ? { ...event, signature: `${event.signature} in some runs` }
      : event,
  );
}

function mayShowReplication({ conclusion, extent, excused = [] }: Attempt): boolean {
  const hasReplicas = extent?.nodes.some((count) => count > 1) === true;
  return (
    conclusion === 'valid' && hasReplicas && !excused.some(({ excuse }) => excuse === unshownReplication.id)
  );
}
