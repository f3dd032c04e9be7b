// Buttons that download the run's files from the page.

import type { Operations } from '../timeline/operations.ts';
import { button, createElement } from './elements.ts';
import { historyLines } from './history-lines.ts';

export function addDownloadButtons(host: HTMLElement, operations: Operations): void {
  const { leftOut, results, counterexample } = operations.data;
  const files: readonly (readonly [name: string, content: () => string[]])[] = [
    ['history.jsonl', () => historyLines(operations)],
    ['results.json', () => [results]],
    ...(counterexample === '' ? [] : [['counterexample.jsonl', () => [counterexample]] as const]),
  ];
  const note =
    leftOut === 0
      ? 'Times in these files are rounded down to microseconds.'
      : `${leftOut.toLocaleString('en')} operations are missing from these files; all of them are in history.jsonl of the run directory.`;
  host.append(
    createElement(
      'p',
      { class: 'downloads' },
      ...files.flatMap(([name, content]) => [
        button(name, `Download ${name}`, () => save(name, content())),
        ' ',
      ]),
    ),
    createElement('p', { class: 'quiet' }, note),
  );
}

function save(name: string, content: string[]): void {
  const url = URL.createObjectURL(new Blob(content));
  createElement('a', { href: url, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(url), 60_000);
}
