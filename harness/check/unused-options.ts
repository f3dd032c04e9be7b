// Options that the chosen checker does not use. They are never dropped silently.

import { failedWrite, failedWriteCompletions } from '../../checkers/formats/calls/assumed-outcomes.ts';
import { covers } from '../../checkers/history/error-words.ts';
import type { History } from '../../checkers/history/history.ts';
import type { OpError } from '../../checkers/history/operation.ts';
import { answerWord, nameOf, type QuestionId, subjectOf } from '../../checkers/readings/questions.ts';
import type { Reading } from '../../checkers/readings/reading.ts';
import type { CheckerSpec } from '../../checkers/registry.ts';
import { UsageError } from '../core/errors.ts';
import type { CheckFileOptions, CheckListener } from './check-file-options.ts';

/** Notes the options of the linearizability search if `spec` has none. Throws UsageError for `--orders`, which would be empty. */
export function reportSearchOptions(
  spec: CheckerSpec,
  { algorithm, threads }: CheckFileOptions,
  listener: CheckListener,
): void {
  if (spec.checker !== 'consistency' && 'model' in spec) return;
  const reason = `the ${spec.checker} checker does not search for a linearization`;
  if (listener.orders !== undefined) throw new UsageError(`--orders: ${reason}; use --model`);
  for (const [flag, value] of Object.entries({ algorithm, threads })) {
    if (value !== undefined) listener.note(`--${flag} has no effect: ${reason}`);
  }
}

/** Reports unused options for reading a history file. Throws UsageError if the verdict would ignore an initial value. */
export function reportReadOptions(
  spec: CheckerSpec,
  { initial, nilReads }: CheckFileOptions,
  hasReads: boolean,
  listener: CheckListener,
): void {
  if (spec.checker === 'custom') {
    for (const [flag, value] of Object.entries({ initial, 'nil-reads': nilReads })) {
      if (value !== undefined) listener.note(`--${flag} has no effect: a custom checker does not receive it`);
    }
    return;
  }
  if (nilReads !== undefined && !hasReads)
    listener.note('--nil-reads has no effect: the history has no reads');
  if (initial === undefined || spec.checker === 'linearizable' || spec.checker === 'bank') return;
  if (spec.checker === 'consistency' && spec.level !== 'eventual') return;
  const [checker, model] =
    spec.checker === 'consistency' ? ['eventual consistency', spec.model] : [spec.checker, spec.checker];
  const fix = ['set', 'queue', 'counter'].includes(model)
    ? `use --model ${model} alone to check linearizability from that value`
    : 'remove the flag';
  throw new UsageError(`--initial: the ${checker} checker always starts from an empty object; ${fix}`);
}

/** Notes the answers about errors that change nothing. `history` is as it was recorded. */
export function reportUnusedAnswers(
  { settled, subjects }: Reading,
  history: History,
  listener: CheckListener,
): void {
  for (const [id, answer] of Object.entries(settled) as [QuestionId, boolean][]) {
    const subject = subjectOf(id);
    if (subject === undefined || subjects.has(id)) continue;
    const isAboutWrites = nameOf(id) === 'indefiniteTimeouts';
    const isNamed = (end: number): boolean => failedWrite(history, end, { [id]: answer }).subject === subject;
    if (isAboutWrites && failedWriteCompletions(history).some(isNamed)) continue;
    const isRecorded = [...history.raw.errors].some((end) =>
      covers(subject, history.error(end) as OpError, history.key(end)),
    );
    // An error without a known meaning is a failure anyway.
    if (isRecorded && !answer) continue;
    const calls = isAboutWrites
      ? 'no write is recorded as failed with that error'
      : 'no call that can find nothing has that error';
    listener.note(
      `--assume ${answerWord(id, answer)} has no effect: ${isRecorded ? calls : 'no call has such an error'}`,
    );
  }
}

/** Throws UsageError. Without a workload's checker, only a set has a kind of finding to allow. */
export function refuseAllow({ allow }: CheckFileOptions, object: string): void {
  if (allow === undefined || (object === 'set' && allow.join() === 'duplicated')) return;
  throw new UsageError('--allow needs --workload or a run directory');
}
