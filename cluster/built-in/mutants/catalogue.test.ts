import { describe, expect, test } from 'vitest';
import { faultDescriptions } from '../../../harness/nemesis/registry.ts';
import { correctServerRules } from '../server/server-rules.ts';
import { RegisterMap } from '../state-machine/register.ts';
import { mutantNamed, mutants } from './catalogue.ts';

describe('the mutants', () => {
  test('have unique names, and are found by them', () => {
    expect(new Set(mutants.map(({ name }) => name)).size).toBe(mutants.length);
    for (const mutant of mutants) expect(mutantNamed(mutant.name)).toBe(mutant);
    expect(mutantNamed('toString')).toBeUndefined();
  });

  test('name only existing faults', () => {
    const known = faultDescriptions.map(({ name }) => name);
    for (const { name, nemesis } of mutants) {
      for (const fault of nemesis) expect(known, name).toContain(fault);
    }
  });

  test('replace at least one rule of their control', () => {
    for (const { name, control, rules, serverRules } of mutants) {
      const differs = (mine: object, other: object): boolean =>
        Object.values(mine).some((rule, i) => rule !== Object.values(other)[i]);
      expect(differs(rules, control.rules) || differs(serverRules, control.serverRules), name).toBe(true);
    }
  });

  test('the correct server never answers a command that was not applied', () => {
    expect(() =>
      correctServerRules.resultOf({ op: 'write', key: 'a', value: 1 }, undefined, new RegisterMap()),
    ).toThrow('answered before it was applied');
  });
});
