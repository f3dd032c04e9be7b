// The state of the harness during the run: its problems and stalls.

import { plural } from '../../../checkers/plural.ts';
import { durationText } from '../../../checkers/time-text.ts';
import { countText, safeLine, shortened } from '../../text/safe-text.ts';
import { type Html, html, prose } from '../escape.ts';
import { factList } from '../fact-list.ts';
import type { RunView } from '../run-view.ts';

const maxProblems = 100;
/** A longer stall lengthens the recorded operations so much that it may hide a violation. */
const lagWarningMs = 100;

export function harnessSection({ run: { problems, measures, plan } }: RunView): Html {
  const omitted = problems.length - maxProblems;
  return html`${
    problems.length === 0
      ? html`<p>The harness had no problems.</p>`
      : html`<ul class="problems">${problems
          .slice(0, maxProblems)
          .map(
            ({ stage, node, message, log = [] }) =>
              html`<li><strong>${prose(safeLine(shortened(stage, 100)))}${node === undefined ? '' : html` (${prose(node)})`}</strong>: ${prose(shortened(message, 2_000))}${logExcerpt(log)}</li>`,
          )}</ul>${omitted > 0 ? html`<p class="quiet">${plural(omitted, 'more problem')}.</p>` : undefined}`
  }
${measures === undefined ? undefined : measurementList(measures, plan.rate)}`;
}

function logExcerpt(lines: readonly string[]): Html | undefined {
  if (lines.length === 0) return undefined;
  return html`<pre>${lines.map((line) => safeLine(shortened(line, 300))).join('\n')}</pre>`;
}

function measurementList(
  { eventLoopLagMs: { p50, p99, max }, achievedRate, lateReplies }: NonNullable<RunView['run']['measures']>,
  rate: number,
): Html {
  const [median, p99Text, longest] = [p50, p99, max].map((ms) => durationText(ms * 1e6));
  return html`${factList([
    ['Longest event-loop stall', html`${longest} <small>median ${median}, p99 ${p99Text}</small>`],
    ['Throughput', html`${countText(achievedRate)} /s <small>of ${countText(rate)} /s requested</small>`],
    [
      'Late replies',
      html`${countText(lateReplies)} <small>arrived after the operation had been recorded as unknown</small>`,
    ],
  ])}
${
  max > lagWarningMs
    ? html`<p class="note"><strong>The harness stalled for ${longest}</strong> while operations ran. This lengthens the recorded operations, which can hide a violation but not create one. Use a less busy machine, a lower rate or fewer threads.</p>`
    : undefined
}`;
}
