// Questions on a terminal.

import { createInterface } from 'node:readline/promises';
import { nearestWord } from '../core/nearest-word.ts';

export function canPrompt(): boolean {
  return process.stdin.isTTY && process.stderr.isTTY;
}

/** Only `y` and `yes` agree. */
export async function confirm(question: string): Promise<boolean> {
  return (await ask(`${question} [y/N] `, (answer) => /^y(es)?$/i.test(answer))) ?? false;
}

/** Accepts a name, a part of it, or its number; Enter takes the first. Undefined if the user cancels. */
export function choose<Name extends string>(
  question: string,
  choices: Readonly<Record<Name, string>>,
): Promise<Name | undefined> {
  const names = Object.keys(choices) as Name[];
  const width = Math.max(...names.map((name) => name.length));
  const lines = names.map((name, i) => `  ${i + 1}  ${name.padEnd(width)}  ${choices[name]}`);
  process.stderr.write(`${question}\n${lines.join('\n')}\n`);
  return ask(
    `[${names[0]}] `,
    (answer) =>
      names[answer === '' ? 0 : Number(answer) - 1] ?? (nearestWord(answer, names) as Name | undefined),
  );
}

/** Repeats the prompt until `parse` returns a value. Undefined after Ctrl-C or the end of the input. */
async function ask<T>(prompt: string, parse: (answer: string) => T | undefined): Promise<T | undefined> {
  const terminal = createInterface({ input: process.stdin, output: process.stderr });
  const closed = new AbortController();
  terminal.once('close', () => closed.abort());
  try {
    for (;;) {
      const value = parse((await terminal.question(prompt, { signal: closed.signal })).trim());
      if (value !== undefined) return value;
    }
  } catch (error) {
    if (closed.signal.aborted) return undefined;
    throw error;
  } finally {
    terminal.close();
  }
}
