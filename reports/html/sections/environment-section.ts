// The environment of the run, and the commands that repeat it.

import type { Json } from '../../../checkers/json.ts';
import { isImported, isSimulated } from '../../model/run-facts.ts';
import { wordsOf } from '../../text/evidence-text.ts';
import { safeText, shortened } from '../../text/safe-text.ts';
import { durationText } from '../../text/time-text.ts';
import { commandBlock, type Html, html, prose } from '../escape.ts';
import type { RunView } from '../run-view.ts';
import { pairs } from '../table.ts';

export function environmentSection({ run }: RunView): Html {
  const { plan, versions } = run;
  const wordPairs = (values: { readonly [name: string]: Json }) =>
    Object.entries(values).map(
      ([name, value]) => [prose(shortened(name, 80)), prose(wordsOf(value, 500))] as const,
    );
  return html`${pairs(
    'Plan',
    wordPairs({
      Model: plan.model,
      Nodes: plan.nodes,
      'Client threads': plan.concurrency,
      'Requested rate': `${plan.rate} /s`,
      'Time limit': durationText(plan.timeLimitMs * 1e6),
      'Operation timeout': durationText(plan.opTimeoutMs * 1e6),
    }),
  )}
${pairs('System under test', wordPairs(plan.system))}
${pairs('Versions', wordPairs(versions))}`;
}

/** The page's script fills `saves` with buttons for the files. */
export function reproduceSection({ run }: RunView): Html {
  const { plan, result } = run;
  const model = shortened(safeText(plan.model), 100);
  const check = (file: string) => `faultline check ${file} --model ${model}`;
  const ofRun = {
    'Run the test again': plan.command,
    'Check the recorded history again, in the run directory': 'faultline check .',
    'With this file only: save history.jsonl and check it': check('history.jsonl'),
    'Check only the operations of the violation': result.counterexamples ? check('counterexample.jsonl') : '',
  };
  const commands = Object.entries(isImported(run) ? { 'Check the history again': plan.command } : ofRun);
  const repetition = isSimulated(run)
    ? `With seed ${plan.seed}, the same version of Faultline repeats this run exactly.`
    : `Seed ${plan.seed} repeats the same operations and faults, but not their exact timing: a violation may take several runs to appear again.`;
  return html`${isImported(run) ? undefined : html`<p>${repetition}</p>`}
${commands
  .filter(([, command]) => command !== '')
  .map(
    ([what, command]) => html`<p>${what}:</p>
${commandBlock(shortened(command, 4_000))}
`,
  )}<div id="saves"></div>`;
}
