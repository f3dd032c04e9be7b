// Finds the test programs that passed without a connection to a node, as a suite does that skips all its cases.

import { goalOf, resultOf, type Step, stepText } from '../../../../checkers/actions/steps.ts';
import { type CountedItem, notShown } from '../../../../checkers/checklist.ts';
import type { History } from '../../../../checkers/history/history.ts';

const details = {
  none: 'passed without connecting to any node; check that it does not skip its cases, and then set direct: true',
  unknown:
    'passed, but may not have connected to any node, since its address is in no variable; if it does connect, set direct: true',
};

export function unconnectedPrograms(history: History, steps: readonly Step[]): readonly CountedItem[] {
  return steps
    .filter(({ isCommand }) => isCommand)
    .flatMap((step) => {
      const [connection] = [...history].flatMap(
        (op) => (op.f === step.name && resultOf(op).connection) || [],
      );
      return connection === undefined
        ? []
        : notShown(goalOf(step), `${stepText(step)} ${details[connection]}`);
    });
}
