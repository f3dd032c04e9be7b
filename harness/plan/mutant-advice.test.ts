import { describe, expect, it } from 'vitest';
import { mutantNamed, mutants } from '../../cluster/built-in/mutants/catalogue.ts';
import { parseFaultNames } from '../nemesis/registry.ts';
import { mutantAdvice } from './mutant-advice.ts';

function advice(name: string, faults: readonly string[], environment = 'local'): readonly string[] {
  const mutant = mutantNamed(name);
  if (mutant === undefined) throw new Error(`no mutant ${name}`);
  return mutantAdvice(mutant, { faults, environment });
}

describe('advice on a mutant that was not detected', () => {
  it('names the faults that reveal it if the run had others', () => {
    expect(advice('stale-read', ['kill'])).toEqual([
      'use the faults that reveal this bug: --nemesis partition,pause',
      'use a longer --time-limit, another --seed, or --env sim, which is faster than real time',
      'run faultline fuzz --mutant stale-read, which tests many seeds',
    ]);
  });

  it('suggests more time and other seeds if the run had these faults', () => {
    expect(advice('stale-read', ['partition', 'pause', 'kill'], 'sim')[0]).toBe(
      'use a longer --time-limit, or another --seed',
    );
  });

  it('names the workload that shows bugs of transactions', () => {
    expect(advice('write-skew', [], 'sim')).toEqual([
      'use a longer --time-limit, or another --seed',
      'run faultline test append --env sim --mutant write-skew, whose operations expose this bug',
    ]);
  });

  it.each(mutants.map(({ name }) => name))('%s: names only existing faults', (name) => {
    const lines = advice(name, []);
    const named = lines.flatMap((line) => /--nemesis (\S+)/.exec(line)?.[1] ?? []);
    for (const names of named) expect(() => parseFaultNames(names)).not.toThrow();
    expect(lines.length).toBeGreaterThan(0);
  });
});
