import { expect, it } from 'vitest';
import { budget } from '../../../checkers/checker.ts';
import { check } from '../../../checkers/linearizability/check.ts';
import { commandShapes } from './command-shapes.ts';
import { modelOf } from './measure.ts';

it.each(commandShapes)(
  'the history of "$name" has its verdict',
  { timeout: 60_000 },
  async ({ name, model, verdict, history }) => {
    const operations = name.includes('1000-keys') ? 30_000 : 2_000;
    expect((await check(history(operations), modelOf(model), budget({}))).validity).toBe(verdict);
  },
);
