// Makes failure the default outcome of a process. User code runs in it, and may call `process.exit`, change the exit code,
// or await something that never happens, after which Node.js would exit with 0.

import { relative } from 'node:path';
import { placesOf } from '../error-place.ts';

const violationCode = 1;
/** Lower codes are verdicts. */
const failureCode = 3;
const exitFrame = /\bexit\b.*\(node:internal\/process\/.*/;

interface Wait {
  readonly what: string;
  readonly onStall: (() => void) | undefined;
}

/** The work that has to finish before the process may end, outermost first. */
const unfinished = new Set<{ readonly what: string }>();
const waits = new Set<Wait>();
let finalCode: number | undefined;
let hasViolation = false;

/** Until the result is disposed of, the process cannot end with the code of a verdict. `what` names the work. */
export function guardExit(what: string): Disposable {
  const work = { what };
  unfinished.add(work);
  listenFirst();
  return {
    [Symbol.dispose]() {
      unfinished.delete(work);
      if (unfinished.size === 0) process.off('exit', atExit);
    },
  };
}

/** Guards one of Faultline's own processes for good: only {@link settleExitCode} lets it succeed. */
export function guardProcess(what: string): void {
  guardExit(what);
  process.exitCode = failureCode;
  process.on('beforeExit', () => {
    // Node.js emits this event again only if the event loop has had more to do.
    for (const { onStall } of waits) if (onStall !== undefined) setImmediate(onStall);
  });
}

/**
 * Names what is being awaited, in case the process ends meanwhile. In Faultline's own processes, `onStall` is called when
 * nothing else is left that could end the wait, and must end it.
 */
export function awaiting(what: string, onStall?: () => void): Disposable {
  const wait = { what, onStall };
  waits.add(wait);
  return { [Symbol.dispose]: () => void waits.delete(wait) };
}

/** The command has found a violation, which decides its exit code even if it does not finish. */
export function noteViolation(): void {
  hasViolation = true;
}

/** The exit code of a command that did not finish, and would otherwise exit with `code`. */
export function unfinishedCode(code: number): number {
  if (hasViolation) return violationCode;
  return code >= failureCode && code <= 255 ? code : failureCode;
}

/** However the process ends from now on, this is its exit code. */
export function settleExitCode(code: number): void {
  finalCode = code;
  listenFirst();
}

export function exitWith(code: number): never {
  settleExitCode(code);
  process.exit(code);
}

/** The guard's sentence in the output of another process. */
export function earlyExitIn(output: string): string | undefined {
  return /^faultline: [^:\n]+ did not finish: (.+)/m.exec(output)?.[1];
}

function listenFirst(): void {
  process.off('exit', atExit).prependListener('exit', atExit);
}

function atExit(given: number | string): void {
  const { stack = '' } = new Error();
  const code = finalCode ?? unfinishedCode(Number(given));
  // After an uncaught error, Node.js fails anyway, and has yet to print that error.
  if (stack.includes('node:internal/process/execution') && !exitFrame.test(stack)) {
    process.exitCode = code;
    return;
  }
  if (finalCode === undefined) {
    const [work] = unfinished;
    const found = hasViolation ? '; it had already found a violation' : '';
    process.stderr.write(`faultline: ${work?.what} did not finish: ${describeCause(stack)}${found}\n`);
  }
  endAfterListeners(code);
}

/** `stack` is the stack of the exit event. */
function describeCause(stack: string): string {
  const awaited = [...waits].at(-1)?.what;
  const during = awaited === undefined ? '' : ` while Faultline waited for ${awaited}`;
  const [, callers] = stack.split(exitFrame);
  if (callers !== undefined) {
    const [caller] = placesOf(Object.assign(new Error(), { stack: callers }));
    const place = caller === undefined ? '' : ` at ${relative('.', caller.file)}:${caller.line}`;
    return `process.exit was called${place}${during}`;
  }
  return `${awaited ?? 'it'} awaits a promise that never settles`;
}

/** Runs the remaining exit listeners here, so that none of them has the last word on the code. */
function endAfterListeners(code: number): void {
  // Every `process.exit` ends in this function, even one that was imported by name.
  const internals = process as unknown as { reallyExit: (code: number) => void };
  const end = internals.reallyExit.bind(process, code);
  internals.reallyExit = end;
  process.exitCode = code;
  const listeners = process.listeners('exit');
  for (const listener of listeners.slice(listeners.indexOf(atExit) + 1)) {
    try {
      listener.call(process, code);
    } catch (error) {
      process.stderr.write(`faultline: an exit listener threw: ${String(error)}\n`);
    }
  }
  end();
}
