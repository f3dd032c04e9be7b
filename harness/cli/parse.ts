// The command line: the command that it names gets what it takes.

import { UsageError } from '../core/errors.ts';
import { allowedInstead } from '../core/nearest-word.ts';
import { parseArgs } from '../plan/parse-args.ts';
import { exitCodes } from '../run/exit-codes.ts';
import { version } from '../run/version.ts';
import { print } from '../terminal/runnable-commands.ts';
import { withCommonSpellings } from './arguments/prepare-arguments.ts';
import { commandNames, commands } from './commands.ts';
import { begin } from './help/begin.ts';
import { commandHelp, overview } from './help/help.ts';

/** Runs the command of `argv` and returns the exit code. Throws UsageError before anything has an effect. */
export async function parse(typed: readonly string[]): Promise<number> {
  if (typed.length === 0) {
    process.stderr.write(begin());
    return exitCodes.usage;
  }
  const [first, separator, ...incomplete] = typed;
  if (first === 'completion' && separator === '--')
    return (await import('./completion-command.ts')).completionCommand(commands, incomplete);
  const argv = withCommonSpellings(typed, commandNames);
  const [name = '', ...words] = argv;
  const command = commands.find((each) => each.name === name);
  const end = argv.indexOf('--');
  const asks = (...flags: readonly string[]) =>
    flags.some((flag) => argv.slice(0, end === -1 ? undefined : end).includes(flag));
  if (asks('--help', '-h')) print(command === undefined ? overview() : commandHelp(command));
  else if (asks('--version')) print(version());
  else if (name === '' || name.startsWith('-')) throw new UsageError('no command; see faultline --help');
  else if (command === undefined)
    throw new UsageError(`unknown command '${name}'; ${allowedInstead(name, commandNames)}`);
  else {
    const args = parseArgs(command, words, (note) => process.stderr.write(`${note}\n`));
    return command.run(args as never, argv);
  }
  return exitCodes.valid;
}
