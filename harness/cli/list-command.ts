// `faultline list`: the names of workloads, systems, faults and more.

import { print } from '../terminal/runnable-commands.ts';
import { outputWidth } from '../terminal/terminal.ts';
import type { ListName } from './commands.ts';
import { excuseList } from './help/excuse-list.ts';
import { nameLists } from './help/listed-names.ts';
import { nameSection } from './help/name-section.ts';

const first: readonly ListName[] = ['workloads', 'scenarios', 'systems', 'faults', 'environments'];

export function listCommand(what?: ListName | 'excuses' | 'all'): Promise<number> {
  print(what === 'excuses' ? excuseList(outputWidth()) : namesText(what));
  return Promise.resolve(0);
}

/** Without `what`, a terminal gets the most useful names, and a pipe all of them. */
function namesText(what?: ListName | 'all'): string {
  const names = Object.keys(nameLists) as ListName[];
  const isShort = what === undefined && process.stdout.isTTY;
  const shown = isShort ? first : what === undefined || what === 'all' ? names : [what];
  const sections = shown.map((name) => {
    const { title, entries } = nameLists[name];
    return nameSection(title, entries, outputWidth());
  });
  const others = names.filter((name) => !first.includes(name)).map((name) => `faultline list ${name}`);
  if (isShort) sections.push(`More: ${others.join(', ')}`);
  return sections.join('\n\n');
}
