// Exit codes. Node.js exits with 1 on a crash, but here 1 means a violation, so main.ts remaps crashes.

import type { Conclusion } from '../../checkers/checklist.ts';

export const exitCodes = {
  valid: 0,
  violation: 1,
  unknown: 2,
  harnessFailure: 3,
  interrupted: 130,
  terminated: 143,
  usage: 254,
  bug: 255,
} as const;

export const exitCodeMeanings: readonly (readonly [code: number, meaning: string])[] = [
  [exitCodes.valid, 'valid: no violation was found, and the run met its coverage checks'],
  [exitCodes.violation, 'invalid: a violation was found (even if something else also went wrong)'],
  [
    exitCodes.unknown,
    'unknown: a time or memory limit was reached, coverage was too low, or a mutant was not detected',
  ],
  [
    exitCodes.harnessFailure,
    'the harness or the environment failed, or a fault could not be applied or healed',
  ],
  [exitCodes.interrupted, 'interrupted by Ctrl-C (143 for SIGTERM) before any violation was found'],
  [exitCodes.usage, 'invalid arguments, configuration or input, or an adapter that failed its first calls'],
  [exitCodes.bug, 'a bug in Faultline'],
];

const codes: Readonly<Record<Conclusion, number>> = {
  valid: exitCodes.valid,
  violation: exitCodes.violation,
  unknown: exitCodes.unknown,
  'harness-failure': exitCodes.harnessFailure,
  interrupted: exitCodes.interrupted,
};

export const conclusions = Object.keys(codes) as readonly Conclusion[];

/** `signal` is the one that interrupted the run, if any. */
export function exitCodeOf(conclusion: Conclusion, signal?: NodeJS.Signals): number {
  return conclusion === 'interrupted' && signal === 'SIGTERM' ? exitCodes.terminated : codes[conclusion];
}

/** The code for several runs: a violation outranks input that could not be checked, then 3 > 130 > 2 > 0. */
export function worstExitCode(codes: readonly number[]): number {
  const ranks = [
    exitCodes.violation,
    exitCodes.usage,
    exitCodes.harnessFailure,
    exitCodes.interrupted,
    exitCodes.unknown,
  ];
  return ranks.find((code) => codes.includes(code)) ?? exitCodes.valid;
}
