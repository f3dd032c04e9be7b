import { expect, it } from 'vitest';
import { mutantNamed } from '../../../cluster/built-in/mutants/catalogue.ts';
import { drawTrial } from '../../campaigns/fuzz/register/trial/trial.ts';
import { compareOnRegister } from './register-messages.ts';

const trials = process.env['FAULTLINE_LONG'] ? 1_000 : 4;

it(`finds no breach in ${trials} trials of the correct register`, { timeout: trials * 20_000 }, async () => {
  let messages = 0;
  for (let seed = 1; seed <= trials; seed++) {
    const found = await compareOnRegister(drawTrial(seed));
    expect({ seed, breaches: found.breaches }).toEqual({ seed, breaches: [] });
    messages += found.messages;
  }
  expect(messages).toBeGreaterThan(100 * trials);
});

it.each<[string, number, string]>([
  ['vote-without-log-check', 1, 'vote-for-older-log'],
  ['late-votes', 63, 'leader-without-majority'],
  ['minority-quorum', 1, 'leader-without-majority'],
  ['figure-8', 1, 'old-term-committed'],
  ['no-sync', 1, 'entries-forgotten'],
])('the mutant %s with seed %i breaks %s, and an invariant of the register', async (name, seed, rule) => {
  const { breaches, invariant } = await compareOnRegister(drawTrial(seed, mutantNamed(name)));
  expect(breaches[0]?.rule).toBe(rule);
  expect(invariant).toBeDefined();
});
