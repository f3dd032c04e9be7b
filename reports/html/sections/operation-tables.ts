// Operations by function and outcome, and errors by code.

import { durationText } from '../../../checkers/time-text.ts';
import { latenciesOf } from '../../model/operations/performance.ts';
import { shareText } from '../../model/operations/run-facts.ts';
import { quantiles } from '../../model/operations/time-windows.ts';
import { uncheckedText } from '../../model/verdict/unchecked-operations.ts';
import { countText, safeLine, shortened } from '../../text/safe-text.ts';
import { code, type Html, html, prose } from '../escape.ts';
import type { RunView } from '../run-view.ts';
import { numbers, table } from '../table.ts';

export function operationTables(view: RunView): Html {
  const { facts } = view;
  if (facts.operations === 0) return html`<p>No operation was recorded.</p>`;
  const unchecked = uncheckedText(view.run);
  return html`${functionTable(view)}
${unchecked === undefined ? undefined : html`<p class="quiet">${prose(unchecked)}</p>`}
${facts.errors.length === 0 ? undefined : errorTable(view)}`;
}

function functionTable({ facts, run: { history, plan } }: RunView): Html {
  return table(
    'Operations by function',
    ['Function', ...numbers('ok', 'failed', 'unknown', 'total', 'ok share', 'median latency', 'p99 latency')],
    [...facts.byFunction].map(([f, { ok, fail, info }]) => {
      const own = facts.invocations.filter((index) => !plan.timeless && history.f(index) === f);
      const latency = quantiles(latenciesOf(history, own));
      return [
        code(shortened(f, 80)),
        ok === 0 ? html`<strong class="bad-text">none</strong>` : countText(ok),
        countText(fail),
        countText(info),
        countText(ok + fail + info),
        shareText(ok, ok + fail + info),
        latency === undefined ? '–' : durationText(latency.p50),
        latency === undefined ? '–' : durationText(latency.p99),
      ];
    }),
    { limit: 100 },
  );
}

function errorTable({ facts }: RunView): Html {
  return table(
    'Errors',
    ['Error', 'Function', 'Outcome', ...numbers('Count'), 'Example'],
    facts.errors.map((error) => [
      code(shortened(error.code, 80)),
      code(shortened(error.f, 80)),
      error.outcome === 'fail' ? 'failed: no effect' : 'unknown',
      countText(error.count),
      error.example === undefined ? '' : prose(shortened(safeLine(error.example), 200)),
    ]),
    { limit: 100, stacked: true },
  );
}
