// Runs the compiled checker in a separate process, because worker threads only run compiled code.

import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';

export const compiled = new URL('../../../dist/checkers/', import.meta.url).href;
export const isCompiled = existsSync(
  fileURLToPath(new URL('linearizability/threads/check-thread.js', compiled)),
);
const run = promisify(execFile);

/**
 * Returns the value that the script passes to `tell`. Also in scope: `budget`, `check`, `History`, `modelNamed`,
 * `random`, `readHistory`.
 */
export function inProcess(script: string, ...flags: string[]): Promise<unknown> {
  return inProcessWith({}, script, ...flags);
}

/** Runs the check in a process with these environment variables, which worker threads inherit. */
export async function inProcessWith(
  env: Readonly<Record<string, string>>,
  script: string,
  ...flags: string[]
): Promise<unknown> {
  const text = `
    const [{ budget }, { check }, { History }, { modelNamed }, { readHistory }] = await Promise.all(
      ['checker.js', 'linearizability/check.js', 'history/history.js', 'objects/registry.js', 'formats/read-history-file.js'].map((file) => import('${compiled}' + file)));
    const tell = (value) => process.stdout.write(JSON.stringify(value));
    let state = 12345;
    const random = (n) => { state = (Math.imul(state, 1664525) + 1013904223) >>> 0; return Math.floor(state / 2 ** 32 * n); };
    ${script}`;
  const { stdout } = await run(process.execPath, [...flags, '--input-type=module', '-e', text], {
    maxBuffer: 2 ** 26,
    env: { ...process.env, ...env },
  });
  return JSON.parse(stdout);
}

/**
 * Eight concurrent pushes whose only legal order is the last one that a search tries, which takes more than one
 * round.
 */
export const hardKeys = `
  const ops = [];
  for (let key = 0; key < 2; key++) {
    const add = (op) => ops.push({ key: 'k' + key, time: ops.length, ...op });
    for (let i = 0; i < 8; i++) add({ process: key * 10 + i, f: 'push', value: i, type: 'invoke' });
    for (let i = 0; i < 8; i++) add({ process: key * 10 + i, f: 'push', value: i, type: 'ok' });
    for (let i = 0; i < 8; i++) {
      add({ process: key * 10, f: 'pop', type: 'invoke' });
      add({ process: key * 10, f: 'pop', value: i, type: 'ok' });
    }
  }
  const history = History.of(ops);
`;
