// counterexample.jsonl: the minimal subhistory of the worst counterexample as a complete history, which a checker finds
// invalid. The field `original` has the position of each op in the whole history.

import { HistoryBuilder, type NewOp } from '../../checkers/history/history.ts';
import { formatOp } from '../../checkers/history/json-lines/operation-json.ts';
import type { TestRun } from '../../harness/run-directory/finished-run.ts';
import type { Report } from '../report.ts';
import { contextOf } from './counterexample-context.ts';

export const counterexampleReport: Report = {
  name: 'counterexample',
  render(run) {
    const content = counterexampleLines(run);
    return content === undefined ? [] : [{ path: 'counterexample.jsonl', content }];
  },
};

export function counterexampleLines({ history, result }: TestRun): string | undefined {
  const counterexample = result.counterexamples?.[0];
  if (counterexample === undefined) return undefined;
  // The info op of an unknown outcome is included if there is one, because it retires the process.
  const shown = counterexample.among ?? counterexample.operations.map(({ id }) => id);
  const originals = [...shown, ...contextOf(counterexample, shown, history)]
    .flatMap((id) => [id, history.partner(id)])
    .filter((index) => index !== -1)
    .sort((a, b) => a - b);
  const builder = new HistoryBuilder();
  for (const original of originals) {
    const { index, ...op } = history.op(original);
    const renumbered: NewOp = { ...op, ext: { ...op.ext, original: index } };
    builder.append(renumbered);
  }
  return [...builder.build()].map((op) => `${formatOp(op)}\n`).join('');
}
