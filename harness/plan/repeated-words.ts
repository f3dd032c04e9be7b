// The command of one run of a test that runs many times.

import type { TestPlan } from '../run/test-plan.ts';
import type { Flags } from './flag.ts';
import { testOptions } from './test-options.ts';

/** The user has agreed to faults in a running cluster once. */
export function repeatedWords(words: readonly string[], { environment }: Pick<TestPlan, 'environment'>) {
  const once = withoutFlags(words, ['repeat', 'shrink', 'seed', 'json']);
  return environment.attached === undefined || once.includes('--yes') ? once : [...once, '--yes'];
}

/** `words` without these flags of `faultline test` and their values. */
export function withoutFlags(words: readonly string[], flags: readonly string[]): readonly string[] {
  const kept: string[] = [];
  for (let at = 0; at < words.length; at++) {
    const word = words[at] as string;
    const [, typed = '', value] = /^--([a-z-]+)(=.*)?$/s.exec(word) ?? [];
    const name = flags.find((flag) => (testOptions as Flags)[flag]?.alias === typed) ?? typed;
    if (!flags.includes(name)) kept.push(word);
    else if (value === undefined && (!isSwitch(name) || /^(?:true|false)$/.test(words[at + 1] ?? ''))) at++;
  }
  return kept;
}

function isSwitch(name: string): boolean {
  return (testOptions as Flags)[name]?.kind === 'switch';
}
