// Tells the user about system calls that failed only because the simulator lacks them.

import type { HarnessProblem } from '../../api/run.ts';
import type { UnsupportedCall } from '../../simulator/simulation-facts.ts';

/** Undefined if there were no such calls. */
export function unsupportedCallsNote(all: readonly UnsupportedCall[]): string | undefined {
  const calls = all.filter((call) => mayMatter(call, ''));
  if (calls.length === 0) return undefined;
  return `these system calls are not simulated, and failed or were ignored: ${listCalls(calls)}. If a node needs one of them, use --env local or --env docker`;
}

/** Adds the calls that the failed node made, or all of them if the problem names no node. */
export function withUnsupportedCalls(
  problem: HarnessProblem,
  calls: readonly UnsupportedCall[],
): HarnessProblem {
  const relevant = calls.filter(
    (call) => (problem.node ?? call.node) === call.node && mayMatter(call, problem.message),
  );
  if (relevant.length === 0) return problem;
  return { ...problem, message: `${problem.message}; ${caveat(relevant)}` };
}

/** For the verdict. Undefined if no node that crashed has made such a call. */
export function crashCaveat(
  crashes: readonly { readonly node: string; readonly lastWords: string }[],
  calls: readonly UnsupportedCall[],
): string | undefined {
  const relevant = calls.filter((call) =>
    crashes.some(({ node, lastWords }) => node === call.node && mayMatter(call, lastWords)),
  );
  return relevant.length === 0 ? undefined : caveat(relevant);
}

/** Programs such as Node.js probe for io_uring, and do without it. One that needs it says so in `output`. */
function mayMatter({ call }: UnsupportedCall, output: string): boolean {
  return call !== 'io_uring_setup' || /\b(?:io.?|lib)uring|ENOSYS|not implemented/i.test(output);
}

function caveat(calls: readonly UnsupportedCall[]): string {
  return `this may be because the simulator does not support ${listCalls(calls)}; to check, run the test with --env local or --env docker`;
}

function listCalls(calls: readonly UnsupportedCall[]): string {
  const nodes = new Map<string, readonly string[]>();
  for (const { call, error, program, node } of calls) {
    const key = `${call} (${error} for ${program}`;
    nodes.set(key, [...(nodes.get(key) ?? []), node]);
  }
  return [...nodes].map(([key, names]) => `${key} on ${names.toSorted().join(', ')})`).join(', ');
}
