// The environment of the run, and the commands that repeat it.

import type { Json } from '../../../checkers/json.ts';
import { durationText } from '../../../checkers/time-text.ts';
import { describeRoles } from '../../../harness/core/roles.ts';
import type { PlanSummary } from '../../../harness/facts/plan-summary.ts';
import { isImported, isSimulated } from '../../model/operations/run-facts.ts';
import { wordsOf } from '../../text/evidence-text.ts';
import { safeText, shortened } from '../../text/safe-text.ts';
import { commandBlock, type Html, html, prose } from '../escape.ts';
import { folded } from '../folded.ts';
import type { RunView } from '../run-view.ts';
import { pairs } from '../table.ts';

export function environmentSection({ run }: RunView): Html {
  const { plan, versions } = run;
  const formattedPairs = (values: { readonly [name: string]: Json }) =>
    Object.entries(values).map(
      ([name, value]) => [prose(shortened(name, 80)), prose(wordsOf(value, 500))] as const,
    );
  return html`${pairs(
    'Test',
    formattedPairs({
      Model: plan.model,
      Nodes: plan.roles === undefined ? plan.nodes : describeRoles(plan.roles),
      'Client threads': plan.concurrency,
      'Requested rate': `${plan.rate} /s`,
      'Time limit': durationText(plan.timeLimitMs * 1e6),
      'Operation timeout': durationText(plan.opTimeoutMs * 1e6),
    }),
  )}
${pairs('System under test', formattedPairs(plan.system))}
${pairs('Versions', formattedPairs(versions))}`;
}

/** The page's script fills `saves` with download buttons. */
export function reproduceSection({ run }: RunView): Html {
  const { plan, result } = run;
  const command = (text: string): Html => commandBlock(shortened(text, 4_000));
  const saves = html`<div id="saves"></div>`;
  if (isImported(run)) return html`${plan.command === '' ? undefined : command(plan.command)}${saves}`;
  const simulated =
    run.mayNotRepeat === true
      ? `Seed ${plan.seed} may not repeat this run: it was disturbed from outside the simulation, or another run with that seed differed.`
      : `With seed ${plan.seed}, the same version of Faultline repeats this run exactly.`;
  const repetition = isSimulated(run)
    ? simulated
    : `Seed ${plan.seed} repeats the operations and faults, but not their exact timing, so a violation may take several runs to reappear.`;
  const checks = {
    'In the run directory': 'faultline check .',
    'From the downloaded history': `faultline check history.jsonl${checkerFlag(plan)}`,
    ...(result.counterexamples && {
      'Only the operations of the violation': `faultline check counterexample.jsonl${checkerFlag(plan)}`,
    }),
  };
  return html`${plan.command === '' ? undefined : command(plan.command)}
<p class="quiet">${repetition}</p>
${folded(
  'Download the history or check it again',
  html`${saves}${Object.entries(checks).map(([what, text]) => html`<p>${what}:</p>${command(text)}`)}`,
)}`;
}

function checkerFlag({ checker, model, workload }: PlanSummary): string {
  const isModel = checker === undefined || checker.checker === 'linearizable';
  return ` ${isModel ? '--model' : '--workload'} ${shortened(safeText(isModel ? model : workload), 100)}`;
}
