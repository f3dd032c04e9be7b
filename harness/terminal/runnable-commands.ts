// Commands in messages as the user has to type them: `npx faultline check …` where the program was started through npm.

import { withNpx } from '../../reports/text/npx-commands.ts';
import { withoutLogCommands } from '../../reports/text/safe-text.ts';
import { wrappedCommands, wrappedText } from '../../reports/text/wrap-text.ts';
import { outputWidth } from './terminal.ts';

const isThroughNpm =
  /[\\/]node_modules[\\/]\.bin[\\/]/.test(process.argv[1] ?? '') ||
  process.env['npm_lifecycle_event'] === 'start';

let printedTo: 'stdout' | 'stderr' = 'stdout';

/** For a command that prints JSON on standard output. */
export function printToStderr(): void {
  printedTo = 'stderr';
}

/** Prints lines on standard output. */
export function print(text: string): void {
  process[printedTo].write(`${wrappedCommands(runnable(withoutLogCommands(text)), outputWidth())}\n`);
}

/** Prints sentences. They are wrapped only after their commands have become longer. */
export function printProse(text: string): void {
  print(wrappedProse(text, outputWidth()));
}

export function wrappedProse(text: string, width: number): string {
  // A break after `npx` would have it inserted again.
  const joined = runnable(text).replaceAll(/(npx|yarn) faultline /g, '$1\u00a0faultline\u00a0');
  return wrappedText(joined, width).replaceAll('\u00a0faultline\u00a0', ' faultline ');
}

/** Prints JSON, which ends with a newline, on standard output. */
export function printJson(json: string): void {
  process.stdout.write(withoutLogCommands(json));
}

/** Under Yarn's Plug'n'Play, npx does not find the project's copy, and would offer to download an unrelated package. */
export function runnable(text: string, needsNpx = isThroughNpm): string {
  if (process.versions['pnp'] !== undefined)
    return withNpx(text).replaceAll('npx faultline', 'yarn faultline');
  return needsNpx ? withNpx(text) : text;
}
