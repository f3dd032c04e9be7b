// The text of `faultline list excuses`.

import { excuseCells, excuseColumns } from '../../../reports/model/verdict/excuse-texts.ts';
import { wrappedText } from '../../../reports/text/wrap-text.ts';
import { excuses } from '../../verdict/details.ts';
import { nameSection } from './name-section.ts';

const introduction =
  'An excuse says when an exit or a failure to serve is not a violation. The first one that applies decides. ' +
  'The users of a node are the nodes that use it, directly or not. ' +
  'A node gives up if it ends with an exit code or an uncaught outage error.';

const verdicts = { valid: 'can be valid', unknown: 'unknown', stall: 'unknown, and so is its campaign' };

export function excuseList(columns: number): string {
  const sections = excuses.map((excuse) => {
    const cells = excuseCells(excuse);
    const limits = excuseColumns.map((name, index) => ({ name, about: cells[index] ?? '' }));
    const verdict = { name: "the run's verdict", about: verdicts[excuse.effect ?? 'valid'] };
    return nameSection(excuse.id, [...limits, verdict], columns);
  });
  return [wrappedText(introduction, columns), ...sections].join('\n\n');
}
