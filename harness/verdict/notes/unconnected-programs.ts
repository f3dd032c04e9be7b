// Lists the test programs that passed without a connection to a node, as a suite does that skips all its cases.

import { resultOf, type Step, stepText } from '../../../checkers/actions/steps.ts';
import type { ExcusedEvent } from '../../../checkers/excused-event.ts';
import type { History } from '../../../checkers/history/history.ts';
import { unconnectedProgram } from '../excuses/listed-excuses.ts';
import { excusedEvent } from '../judgement.ts';

const sentences = {
  none: 'passed without connecting to any node',
  unknown: 'passed, but may not have connected to any node',
};
const reasons = {
  none: 'a program may need no connection; check that it does not skip its cases, and then set direct: true',
  unknown:
    'Faultline cannot follow an address that is not in a variable; if it does connect, set direct: true',
};

export function unconnectedPrograms(history: History, steps: readonly Step[]): readonly ExcusedEvent[] {
  const programs = new Map(steps.filter(({ isCommand }) => isCommand).map((step) => [step.name, step]));
  if (programs.size === 0) return [];
  return [...history].flatMap((op) => {
    const [step, { connection }] = [programs.get(op.f), resultOf(op)];
    if (step === undefined || connection === undefined) return [];
    const [sentence, reason] = [`${stepText(step)} ${sentences[connection]}`, reasons[connection]];
    return excusedEvent(sentence, sentence, { ...unconnectedProgram, reason });
  });
}
