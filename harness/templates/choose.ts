// A question with a list of answers, in a terminal.

import { createInterface } from 'node:readline/promises';
import { UsageError } from '../core/errors.ts';
import { nearestWord } from '../core/nearest-word.ts';

/** The name of a choice, which is typed whole, in part or as its number. Enter takes the first. Throws UsageError if the input ends. */
export async function choose<Name extends string>(
  question: string,
  choices: Readonly<Record<Name, string>>,
): Promise<Name> {
  const names = Object.keys(choices) as Name[];
  const width = Math.max(...names.map((name) => name.length));
  const lines = names.map((name, i) => `  ${i + 1}  ${name.padEnd(width)}  ${choices[name]}`.trimEnd());
  process.stderr.write(`${question}\n${lines.join('\n')}\n`);
  const terminal = createInterface({ input: process.stdin, output: process.stderr });
  const ended = new AbortController();
  terminal.once('close', () => ended.abort());
  try {
    for (;;) {
      const answer = (await terminal.question(`[${names[0]}] `, { signal: ended.signal })).trim();
      const chosen = names[answer === '' ? 0 : Number(answer) - 1] ?? nearestWord(answer, names);
      if (chosen !== undefined) return chosen as Name;
    }
  } catch (error) {
    if (ended.signal.aborted) throw new UsageError('init: nothing was written');
    throw error;
  } finally {
    terminal.close();
  }
}
