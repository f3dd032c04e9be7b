// After a linearizability violation: which weaker guarantees hold, how stale reads were, and whether the
// nodes converged.

import type { CheckResult } from '../../../checkers/checker.ts';
import type { AgeStatistics, Ages, Convergence } from '../../../checkers/consistency-report.ts';
import {
  type GuaranteeVerdict,
  type GuaranteeVerdicts,
  guaranteeMeanings,
  guaranteeNames,
  reportedGuarantees,
} from '../../../checkers/guarantees.ts';
import type { History } from '../../../checkers/history/history.ts';
import { operationRef } from '../../../checkers/operation-reference.ts';
import { plural } from '../../../checkers/plural.ts';
import { durationText } from '../../../checkers/time-text.ts';
import { operationNumber } from '../../model/operations/operation-numbers.ts';
import { capitalized } from '../../model/violation/describe-violation.ts';
import { keyText } from '../../text/operation-text.ts';
import { countText } from '../../text/safe-text.ts';
import { type Content, type Html, html, prose } from '../escape.ts';
import { badge, guaranteeLook } from '../icons.ts';
import { linkedProse } from '../operation-links.ts';
import { table } from '../table.ts';

/** Undefined if there was no such violation, or nothing could be checked. */
export function consistencySection({ consistency }: CheckResult, history: History): Html | undefined {
  if (consistency?.guarantees === undefined) return undefined;
  const { staleReads, convergence } = consistency;
  return html`${guaranteeTable(consistency.guarantees)}
${staleReads === undefined ? undefined : ageTable(staleReads)}
${convergence === undefined ? undefined : html`<p>${linkedProse(convergenceText(convergence, history))}</p>`}`;
}

function guaranteeTable(verdicts: GuaranteeVerdicts): Html {
  return table(
    'Guarantees weaker than linearizability',
    ['Guarantee', 'Verdict', 'Meaning'],
    reportedGuarantees
      .filter((each) => each in verdicts)
      .map((each) => {
        const { verdict, reason } = verdicts[each] as GuaranteeVerdict;
        return [
          capitalized(guaranteeNames[each]),
          badge(guaranteeLook(verdict)),
          html`${guaranteeMeanings[each]}${reason === undefined ? undefined : html` <span class="quiet">Not checked, because ${prose(reason)}.</span>`}`,
        ];
      }),
    { stacked: true, captioned: false },
  );
}

function ageTable({ byNode, byFault, ...all }: AgeStatistics): Html {
  const row = (name: Content, { count, ms, versions }: Ages): Content[] => [
    name,
    countText(count),
    ...(ms === undefined
      ? ['–', '–', '–']
      : [ms.p50, ms.p95, ms.max].map((each) => durationText(each * 1e6))),
    countText(versions.p50),
    countText(versions.max),
  ];
  const titles = [
    'Stale reads',
    'Median age',
    'p95 age',
    'Max age',
    'Median versions behind',
    'Max versions behind',
  ];
  return html`<p>A read is stale if a newer write had certainly taken effect before it began. Its age is the time since then.</p>
${table(
  'Stale reads',
  [{ title: 'Node or fault' }, ...titles.map((title) => ({ title, numeric: true as const }))],
  [
    ...byNode.map((each) => row(prose(each.node), each)),
    ...byFault.map((each) => row(each.fault === 'none' ? 'no fault' : prose(each.fault), each)),
    row('all', all),
  ],
  { captioned: false },
)}`;
}

function convergenceText({ judged: checked, apart }: Convergence, history: History): string {
  const objects = plural(checked, 'object');
  if (apart.length === 0) return `After the last write and the last fault, all nodes agreed on ${objects}.`;
  const names = apart.slice(0, 10).map(({ key, reads }) => {
    const where = reads.map((id) => operationRef(operationNumber(history, id))).join(' and ');
    return key === undefined ? where : `${keyText(key)} (${where})`;
  });
  return `After the last write and the last fault, nodes still returned different results for ${apart.length} of ${objects}: ${names.join(', ')}.`;
}
