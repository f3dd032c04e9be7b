// Completes the page's `why` command with the run directory, if the page was opened as a file in it.

import { shellWords } from '../../harness/core/process/shell-words.ts';

export function completeWhyCommand(): void {
  // A page that was forwarded is rarely in a directory with the name of a run.
  const [, directory] =
    /^(.*\/(?:latest|seed-[\w-]+|\d{4}-\d\d-\d\dT[\w-]+))\/report\.html$/.exec(location.pathname) ?? [];
  if (location.protocol !== 'file:' || directory === undefined) return;
  document.getElementById('why-command')?.append(` ${shellWords([decodeURIComponent(directory)])}`);
  document.getElementById('why-hint')?.remove();
}
