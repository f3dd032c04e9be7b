// Finds the command that a command line names, parses its arguments and runs it.

import { UsageError } from '../core/errors.ts';
import { exitCodes } from '../core/exit-codes.ts';
import { flagsForCommands } from '../core/foreign-words.ts';
import { allowedInstead } from '../core/nearest-word.ts';
import { version } from '../core/version.ts';
import { parseArgs } from '../plan/flags/parse-args.ts';
import { print } from '../terminal/runnable-commands.ts';
import { withCommonSpellings } from './arguments/prepare-arguments.ts';
import { commandNames, commands } from './commands.ts';
import { commandHelp, firstScreen, overview } from './help/help.ts';

/** Runs the command of `argv` and returns the exit code. Throws UsageError before anything has an effect. `onOut` gets its `--out`. */
export async function parse(typed: readonly string[], onOut?: (directory: string) => void): Promise<number> {
  if (typed.length === 0) {
    process.stderr.write(firstScreen());
    return exitCodes.usage;
  }
  const [first, separator, ...incomplete] = typed;
  if (first === 'completion' && separator === '--')
    return (await import('./completion-command.ts')).completionCommand(commands, incomplete);
  const argv = withCommonSpellings(typed, commandNames);
  const [name = '', ...rest] = argv;
  const command = commands.find((each) => each.name === name);
  const end = argv.indexOf('--');
  const asks = (...flags: readonly string[]) =>
    flags.some((flag) => argv.slice(0, end === -1 ? undefined : end).includes(flag));
  const showsAll = asks('--help-all');
  const asksForHelp = showsAll || asks('--help', '-h');
  if (asksForHelp && command !== undefined) process.stdout.write(commandHelp(command, showsAll));
  else if (asksForHelp) process.stdout.write(showsAll ? overview() : firstScreen());
  else if (asks('--version')) print(version());
  else if (name === '' || name.startsWith('-'))
    throw new UsageError('no command given; see faultline --help');
  else if (command === undefined)
    throw new UsageError(`unknown command '${name}'; ${allowedInstead(name, commandNames)}`);
  else {
    refuseCommandAsFlag(argv.slice(1, end === -1 ? undefined : end));
    const args = parseArgs(command, rest, (note) => process.stderr.write(`${note}\n`));
    const { out } = args as { readonly out?: unknown };
    if ('out' in command.flags && typeof out === 'string') onOut?.(out);
    return command.run(args as never, argv);
  }
  return exitCodes.valid;
}

/** Throws UsageError. */
function refuseCommandAsFlag(argv: readonly string[]): void {
  for (const [command, flags] of Object.entries(flagsForCommands)) {
    const flag = flags.find((each) => argv.includes(each));
    if (flag !== undefined)
      throw new UsageError(`unknown flag '${flag}'; did you mean the command 'faultline ${command}'?`);
  }
}
