// The histories on which Faultline is compared with a reference checker.

import { type Cell, command, validAndInvalid } from './cell.ts';
import { ownModelFile } from './history-files.ts';
import { registers, strings } from './stores/registers.ts';
import type { Generate, Shape } from './stores/simulate.ts';

export interface ReferenceCell extends Cell {
  readonly referenceModel: 'cas-register' | 'kv-append';
}

const uniqueValues = registers({ cas: 'found' });
const fiveValues = registers({ cas: 'found', values: 5 });
const ownModel = ['--model', ownModelFile];

function cellsOf(
  name: string,
  generate: Generate,
  shape: Partial<Shape>,
  flags: string[] = [],
): ReferenceCell[] {
  return validAndInvalid(name, generate, {
    shape: { clients: 10, keys: 1, operationsPerKey: Infinity, timeouts: 0, ...shape },
    check: command(...flags),
    lengths: [100_000, 1_000_000],
  }).map((cell) => ({ ...cell, referenceModel: generate === strings ? 'kv-append' : 'cas-register' }));
}

export const referenceCells: readonly ReferenceCell[] = [
  ...cellsOf('unique 1-key', uniqueValues, {}),
  ...cellsOf('unique 1000-keys', uniqueValues, { keys: 1_000 }),
  ...cellsOf('five-values 1-key', fiveValues, { clients: 5 }),
  ...cellsOf('five-values 1000-keys', fiveValues, { keys: 1_000 }),
  ...cellsOf('jepsen', fiveValues, { clients: 5, timeouts: 0.05, operationsPerKey: 100 }),
  ...cellsOf('deletes', registers({ cas: 'found', hasDeletes: true }), { keys: 10 }),
  ...cellsOf('appends', strings, { keys: 10 }),
  ...cellsOf('own-model 1000-keys no-timeouts', uniqueValues, { keys: 1_000 }, ownModel),
  ...cellsOf('own-model 1000-keys timeouts', uniqueValues, { keys: 1_000, timeouts: 0.02 }, ownModel),
];
