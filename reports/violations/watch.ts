// Shows the violation of a watch: the revisions that were written, against those that were delivered.

import type { WatchEvidence, WatchRow } from '../../checkers/counterexample.ts';
import { watchPicture } from '../html/pictures/watch-picture.ts';
import { safeLine, shortened } from '../text/safe-text.ts';
import type { ShownViolation } from './violation-kinds.ts';

export function watch(evidence: WatchEvidence): ShownViolation {
  return {
    reasonsTitle: 'Explanation',
    details: () => ({
      title: 'Revisions near the violation',
      lines: [
        `written: ${revisionsText(evidence.written)}`,
        `delivered: ${revisionsText(evidence.delivered)}`,
      ],
    }),
    picture: () => watchPicture(evidence),
    hint: 'A line joins each change to its delivery. Only the revisions near the violation are shown.',
  };
}

function revisionsText(rows: readonly WatchRow[]): string {
  return (
    rows
      .map(({ type, revision = 'unknown' }) => (type === 'progress' ? `progress to ${revision}` : revision))
      .join(', ') || 'nothing'
  );
}

/** The written and delivered revisions as two columns of text, for a terminal. */
export function watchDiagram({ written, delivered }: WatchEvidence): string[] {
  const cell = (row: WatchRow | undefined, mark: string): string => {
    if (row === undefined) return '';
    const text = `${row.revision ?? '?'} ${row.type}${row.key === undefined ? '' : ` ${shortened(safeLine(row.key), 24)}`}`;
    return row.isWrong === true ? `${text}  <- ${mark}` : text;
  };
  const left = ['written', ...written.map((row) => cell(row, 'not delivered'))];
  const right = ['delivered, in order', ...delivered.map((row) => cell(row, 'wrong'))];
  const width = Math.max(...left.map(({ length }) => length)) + 4;
  return Array.from({ length: Math.max(left.length, right.length) }, (_, i) =>
    `${(left[i] ?? '').padEnd(width)}${right[i] ?? ''}`.trimEnd(),
  );
}
