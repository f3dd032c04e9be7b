import { expect, it } from 'vitest';
import { History } from '../../../../checkers/history/history.ts';
import { unconnectedPrograms } from './unconnected-programs.ts';

it('names only the programs whose pass needed no node, or may not have', () => {
  const results = { idle: { connection: 'none' }, hidden: { connection: 'unknown' }, busy: { output: '' } };
  const history = History.of(
    Object.entries(results).flatMap(([f, value], time) => [
      { process: 0, f, time, type: 'invoke' } as const,
      { process: 0, f, time, type: 'ok', value } as const,
    ]),
  );
  const steps = Object.keys(results).map((name) => ({ name, kind: 'always', isCommand: true }) as const);
  expect(unconnectedPrograms(history, steps)).toMatchObject([
    { status: 'not-shown', detail: expect.stringContaining('"idle" passed without connecting to any node') },
    { status: 'not-shown', detail: expect.stringContaining('"hidden" passed, but may not have connected') },
  ]);
});
