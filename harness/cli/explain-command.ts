// `faultline explain`: describes a violation, with a diagram.

import { explanationText } from '../../reports/model/verdict-text.ts';
import { wrappedText } from '../../reports/text/wrap-text.ts';
import { exitCodeOf } from '../run/exit-codes.ts';
import { isRunDirectory } from '../run/run-directory/is-run-directory.ts';
import { withLeaders } from '../run/run-directory/read-leaders.ts';
import { print } from '../terminal/runnable-commands.ts';
import { outputWidth } from '../terminal/terminal.ts';
import { checkArgument } from './arguments/check-argument.ts';
import { chosenRun } from './arguments/chosen-run.ts';
import type { CheckedRunArguments } from './arguments/run-arguments.ts';

export async function explainCommand(args: CheckedRunArguments): Promise<number> {
  const path = await chosenRun(args);
  const checked = await checkArgument(path, args);
  const run = (await isRunDirectory(path)) ? await withLeaders(checked, path) : checked;
  print(wrappedText(explanationText(run), outputWidth()));
  return exitCodeOf(run.verdict.conclusion);
}
