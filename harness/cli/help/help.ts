// What `--help` prints: all commands by what they are for, or the arguments of one.

import { wrappedText } from '../../../reports/text/wrap-text.ts';
import type { Flags } from '../../plan/flag.ts';
import { exitCodeMeanings } from '../../run/exit-codes.ts';
import { helpWidth } from '../../terminal/terminal.ts';
import { type Command, commandGroups } from '../commands.ts';
import { nameSection } from './name-section.ts';

export function overview(): string {
  const columns = helpWidth();
  const codes = exitCodeMeanings.map(([code, about]) => ({ name: String(code).padStart(3), about }));
  return [
    'faultline COMMAND',
    wrappedText(
      'Tests whether a replicated store stays linearizable while its network, processes and machines fail.',
      columns,
    ),
    ...Object.entries(commandGroups).map(([title, commands]) => nameSection(title, commands, columns)),
    nameSection('Exit codes', codes, columns),
    wrappedText('faultline COMMAND --help shows the flags of a command.', columns),
  ].join('\n\n');
}

export function commandHelp({ name, about, places, flags, groups = {} }: Command): string {
  const columns = helpWidth();
  const usage = Object.entries(places).map(([place, { missing, isList }]) => {
    const word = isList ? `${place}..` : place;
    return missing === undefined ? `[${word}]` : `<${word}>`;
  });
  const entries = Object.entries(places).map(([place, { describe }]) => ({
    name: place,
    about: describe,
  }));
  const grouped = Object.values(groups).flatMap(Object.keys);
  const others = Object.entries(flags).filter(([flag]) => !grouped.includes(flag));
  const general = [
    { name: '    --version', about: 'print the version' },
    { name: '-h, --help', about: 'print this' },
  ];
  return [
    ['faultline', name, ...usage].join(' '),
    about,
    ...(entries.length === 0 ? [] : [nameSection('Arguments', entries, columns)]),
    ...Object.entries(groups)
      .filter(([, group]) => Object.keys(group).length > 0)
      .map(([title, group]) => nameSection(title, flagEntries(group), columns)),
    nameSection('Options', [...flagEntries(Object.fromEntries(others)), ...general], columns),
  ].join('\n\n');
}

function flagEntries(flags: Flags) {
  return Object.entries(flags).map(([flag, { alias = '', describe }]) => {
    const short = alias.length === 1 ? `-${alias}, ` : '    ';
    return { name: `${short}--${flag}${alias.length > 1 ? `, --${alias}` : ''}`, about: describe };
  });
}
