import { expect, it } from 'vitest';
import { planTest } from '../../plan/plan-test.ts';
import { attempt, gateOf, testCase } from './gate.fixture.ts';
import { withCurrentAdditions } from './replan-tests.ts';

const words = ['test', 'register', '--env', 'sim'];
const { additions } = planTest({ workload: 'register', environment: 'sim' }).summary;
const current = [testCase('current', { words, additions }), attempt('valid')] as const;

it('a resumed gate whose tests have their additions stays as it is', async () => {
  const gate = gateOf([current]);
  expect(await withCurrentAdditions(gate)).toBe(gate);
});

it('a test that has gained additions runs again, unless it found a violation', async () => {
  const weaker = (name: string) => testCase(name, { words, additions: ['laps'] });
  const gate = await withCurrentAdditions(
    gateOf([current, [weaker('passed'), attempt('valid')], [weaker('failed'), attempt('violation')]]),
  );
  expect(Object.keys(gate.results)).toEqual(['current', 'failed']);
  expect(await withCurrentAdditions(gate)).toBe(gate);
});
