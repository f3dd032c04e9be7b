// Runs an existing test program as an action or a property.

import { spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { stripVTControlCharacters } from 'node:util';
import type { StepResult } from '../../../checkers/actions/steps.ts';
import type { ActionCommand, ActionContext } from '../../../harness/api/adapter-actions.ts';
import { addInheritedSecrets } from '../../../harness/core/secrets/known-secrets.ts';
import { ResultError } from '../clients/call-results.ts';
import { addressVariables } from './node-addresses.ts';
import { oneLine } from './thrown-errors.ts';

export const defaultProgramTimeoutMs = 60_000;
const maxSearchedLength = 16_000_000;
const maxSavedLength = 6_000;

interface Exit {
  /** The exit code, or the signal that ended the program. */
  readonly status: number | string;
  readonly output: string;
}

export type Variables = Readonly<Record<string, string>>;

/** What a call adds to the program's environment. */
export function variablesOf({ env }: ActionCommand, context: ActionContext): Variables {
  const own = Object.entries(env?.(context) ?? {}).map(([name, value]) => [name, String(value)] as const);
  return { ...addressVariables(context), FAULTLINE_ID: String(context.id), ...Object.fromEntries(own) };
}

/** Throws for a failure that is not a violation. After the first line, the message has the program's output. */
export async function runTestProgram(
  { command, violation }: ActionCommand,
  added: Variables,
  directory: string | undefined,
  signal: AbortSignal,
): Promise<StepResult> {
  addInheritedSecrets();
  // If Faultline itself runs under `node --test`, `NODE_TEST_CONTEXT` would make a `node:test` file print binary data.
  const variables: NodeJS.ProcessEnv = { ...process.env, NODE_TEST_CONTEXT: undefined, ...added };
  // Otherwise `go test` repeats an earlier pass from its cache.
  variables['GOFLAGS'] = `${variables['GOFLAGS'] ?? ''} -count=1`.trim();
  // A Makefile may replace `GOFLAGS`. In newer versions, the cache's key includes `GODEBUG`, where Go ignores unknown settings.
  variables['GODEBUG'] = [variables['GODEBUG'], `faultline=${randomUUID()}`].filter(Boolean).join(',');
  const { status, output } = await runToExit(command, { cwd: directory, env: variables }, signal);
  if (status === 0) {
    if (!isCachedPass(output)) return { output: excerpt(output) };
    throw new Error(
      `go test answered from its cache, so it checked nothing; give it -count=1\n${excerpt(output)}`,
    );
  }
  const ending = `the program ${signal.aborted ? 'timed out' : `exited with ${status}`}`;
  const patterns = [violation].flat();
  const at = patterns.map((pattern) => search(output, pattern)).find((index) => index >= 0);
  if (at !== undefined)
    return {
      failure: { summary: `${ending} and printed "${lineAt(output, at)}"` },
      output: excerpt(output, at),
    };
  if (typeof status === 'number' && patterns.includes(status))
    return { failure: { summary: ending }, output: excerpt(output) };
  throw new Error(`${ending}\n${excerpt(output)}`);
}

/** A script may replace the whole environment. With `-json`, the same lines are inside strings. */
function isCachedPass(output: string): boolean {
  const packages = [...output.replaceAll('\\t', '\t').matchAll(/(?:^|")ok\s+\S+\s+(\(cached\)|[\d.]+s)/gm)];
  return packages.length > 0 && packages.every(([, time]) => time === '(cached)');
}

function runToExit(
  [file = '', ...args]: readonly string[],
  options: { readonly cwd: string | undefined; readonly env: NodeJS.ProcessEnv },
  signal: AbortSignal,
): Promise<Exit> {
  signal.throwIfAborted();
  return new Promise((resolve, reject) => {
    // In a process group, so that a test runner's workers end with it. The shell ends the group when Faultline's pipe closes.
    const child = spawn('/bin/sh', ['-c', guard, 'faultline', file, ...args], { ...options, detached: true });
    const stop = (): void => void child.stdin.destroy();
    let output = '';
    for (const stream of [child.stdout, child.stderr])
      stream.setEncoding('utf8').on('data', (text: string) => {
        output = (output + text).slice(-maxSearchedLength);
      });
    signal.addEventListener('abort', stop);
    child.on('error', reject).on('exit', stop);
    child.on('close', (code, killedBy) => {
      signal.removeEventListener('abort', stop);
      if (code !== null && cannotStartCodes.includes(code))
        reject(new ResultError(`cannot run ${file}: ${oneLine(output.trimEnd().split(': ').at(-1) ?? '')}`));
      else resolve({ status: code ?? String(killedBy), output: stripVTControlCharacters(output) });
    });
  });
}

const guard = 'exec 3<&0; ({ read -r _ <&3; kill -9 0; } >/dev/null 2>&1 &); exec "$@" 3<&- </dev/null 2>&1';
/** A shell's exit codes for a file that is not executable, and for one that does not exist. */
const cannotStartCodes = [126, 127];

function search(output: string, pattern: number | string | RegExp): number {
  if (typeof pattern === 'number') return -1;
  return typeof pattern === 'string' ? output.indexOf(pattern) : output.search(pattern);
}

function lineAt(output: string, index: number): string {
  return oneLine(output.slice(output.lastIndexOf('\n', index) + 1).split('\n', 1)[0] ?? '');
}

/** The part around `index`, by default the end. */
function excerpt(output: string, index = output.length): string {
  const start = Math.max(0, Math.min(index - maxSavedLength / 2, output.length - maxSavedLength));
  const end = start + maxSavedLength;
  return `${start > 0 ? '…' : ''}${output.slice(start, end).trimEnd()}${end < output.length ? '…' : ''}`;
}
