// What `--help` and `--help-all` print: the commands, or the examples and flags of one command.

import { wrappedText } from '../../../reports/text/wrap-text.ts';
import { exitCodeMeanings } from '../../core/exit-codes.ts';
import { scriptPath } from '../../core/process/script-path.ts';
import { runnable, wrappedProse } from '../../terminal/runnable-commands.ts';
import { helpWidth } from '../../terminal/terminal.ts';
import { type Command, commandGroups, commands } from '../commands.ts';
import { argumentEntries, flagEntries, formatSummary, formatUsage, visibleFlags } from './command-entries.ts';
import { type Example, firstExamples, helpPages, mainCommands } from './help-pages.ts';
import { nameSection } from './name-section.ts';

const usage = 'Usage: faultline <command> [flags]';

const summary =
  'Faultline tests distributed systems: it runs a workload, injects faults, and checks the recorded history for consistency violations.';

/** Fits a terminal of 80 by 24, with the prompt after it. */
export function firstScreen(): string {
  const columns = Math.min(helpWidth(), 80);
  const main = mainCommands.flatMap((name) => commands.filter((command) => command.name === name));
  return page([
    usage,
    wrappedText(summary, columns),
    nameSection('Everyday commands', main, columns),
    'Start with "faultline init", or try "faultline test register".',
    [
      'Examples and flags of a command, such as test: faultline test --help',
      'All commands and the exit codes: faultline --help-all',
      manualLine(),
    ].join('\n'),
  ]);
}

export function overview(): string {
  const columns = helpWidth();
  const groups = Object.entries(commandGroups).map(([title, group]) => nameSection(title, group, columns));
  const codes = exitCodeMeanings.map(([code, about]) => ({ name: String(code).padStart(3), about }));
  return page([
    usage,
    wrappedText(summary, columns),
    ...groups,
    examplesSection(firstExamples, columns),
    nameSection('Exit codes', codes, columns),
    `Examples and flags of a command, such as test: faultline test --help\n${manualLine()}`,
  ]);
}

function manualLine(): string {
  return `Manual: ${scriptPath('../docs/README.md')}`;
}

export function commandHelp(command: Command, showsAll: boolean): string {
  const { name, groups = {} } = command;
  const flags = visibleFlags(command);
  const { examples = [], commonFlags } = helpPages[name] ?? {};
  const columns = helpWidth();
  const described = argumentEntries(command);
  const sections: readonly (readonly [title: string, names: readonly string[]])[] =
    commonFlags === undefined
      ? [['Flags', Object.keys(flags)]]
      : ([
          ['Common flags', commonFlags],
          ...Object.entries(groups).map(([title, group]) => [title, Object.keys(group)] as const),
          ['Other flags', Object.keys(flags)] as const,
        ].slice(0, showsAll ? undefined : 1) as [string, string[]][]);
  const shown = new Set<string>();
  const flagSections = sections.flatMap(([title, names]) => {
    const fresh = names.filter((flag) => Object.hasOwn(flags, flag) && !shown.has(flag));
    for (const flag of fresh) shown.add(flag);
    return fresh.length === 0 ? [] : [nameSection(title, flagEntries(flags, fresh), columns)];
  });
  const hidden = Object.keys(flags).length - shown.size;
  return page([
    `Usage: ${formatUsage(command)}`,
    wrappedProse(formatSummary(command), columns),
    examplesSection(examples, columns),
    ...(described.length === 0 ? [] : [nameSection('Arguments', described, columns)]),
    ...flagSections,
    ...(hidden === 0 ? [] : [`${hidden} more flags: faultline ${name} --help-all`]),
  ]);
}

function page(sections: readonly string[]): string {
  return `${runnable(sections.join('\n\n'))}\n`;
}

function examplesSection(examples: readonly Example[], columns: number): string {
  const lines = examples.flatMap(([comment, command]) => [
    `  # ${wrappedProse(comment, columns - 4).replaceAll('\n', '\n  # ')}`,
    `  ${fitted(runnable(command), columns)}`,
  ]);
  return ['Examples', ...lines].join('\n');
}

/** Continues a long command on the next line, keeping each flag with its value. */
function fitted(command: string, columns: number): string {
  if (command.length + 2 <= columns) return command;
  const joined = command.replaceAll(/(--\S+) (?!--)/g, '$1\u00a0');
  return wrappedText(joined, columns - 6)
    .replaceAll('\n', ' \\\n    ')
    .replaceAll('\u00a0', ' ');
}
