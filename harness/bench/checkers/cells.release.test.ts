import { afterAll, expect, it } from 'vitest';
import { commandDirectory, runIn } from '../../cli/end-to-end/tool-in-process.fixture.ts';
import { checkWithLibrary } from './library-check.ts';
import { matrixCells } from './matrix-cells.ts';
import { referenceCells } from './reference-cells.ts';
import { type PreparedCell, prepareCell, verdictIn } from './run-cell.ts';

const OPERATIONS = 40;
/** The violation of a key-value store is not scripted, and needs a longer history to fit in. */
const KV_OPERATIONS = 150;
/** Keeps every search short. */
const CLIENTS = 2;
const TIME_MS = 600_000;

const root = await commandDirectory();
afterAll(() => root[Symbol.asyncDispose]());

async function outputOf({ check, directory, file }: PreparedCell): Promise<string> {
  if (check.via !== 'command') return checkWithLibrary({ ...check, directory, file, timeMs: TIME_MS });
  const { stdout, stderr } = await runIn(directory, ['check', file, ...check.flags]);
  return stdout + stderr;
}

it.each([...matrixCells, ...referenceCells])('a short history of $name gets that verdict', async (cell) => {
  const small = { ...cell, shape: { ...cell.shape, clients: CLIENTS, keys: 2 } };
  const operations = cell.name.includes(' kv ') ? KV_OPERATIONS : OPERATIONS;
  const output = await outputOf(prepareCell(small, operations, { seed: 1, directory: root.path }));
  expect(verdictIn(output), output).toBe(cell.verdict);
});
