// The cells of the matrix. Each group varies one dimension.

import { guarantees } from '../../../checkers/guarantees.ts';
import type { Level } from '../../../checkers/transactions/levels.ts';
import { type Cell, command, type LibraryCheck, validAndInvalid, validCell } from './cell.ts';
import { mapFile, ownModelFile } from './history-files.ts';
import { backlog, changingSets, growingCollections } from './stores/collections.ts';
import { convergingCounter, convergingSet } from './stores/converging.ts';
import { counter } from './stores/counter.ts';
import { keyValues } from './stores/key-values.ts';
import { fencedRegisters, locks } from './stores/locks.ts';
import { map, registers, strings, versionedRegisters } from './stores/registers.ts';
import { bank, echoes, ids, logs } from './stores/services.ts';
import type { Generate, Shape } from './stores/simulate.ts';
import { type TransactionOptions, transactions } from './stores/transactions.ts';
import {
  laggingFollower,
  laggingReplicas,
  missCause,
  quorumRegisters,
  readBackwards,
} from './stores/weak-registers.ts';

const oneKey: Partial<Shape> = { keys: 1, operationsPerKey: Infinity };
const plainRegisters = registers();
const casRegisters = registers({ cas: 'found' });
const sets = growingCollections({ f: 'add' });
const registerTransactions = transactions({ write: 'w', anomaly: 'stale-read' });

/** `actions` is missing, because its assertions are checked during a run. */
const workloads: Readonly<Record<string, Generate>> = {
  register: casRegisters,
  set: sets,
  queue: backlog({ order: 'queue', inventsElement: true }),
  lock: locks({ hasTokens: true }),
  fencing: fencedRegisters,
  counter,
  ids,
  bank,
  log: logs,
  kv: keyValues('revisions'),
  append: transactions({ write: 'append', anomaly: 'stale-read' }),
  wr: registerTransactions,
  'g-set': convergingSet('add'),
  broadcast: convergingSet('broadcast'),
  'g-counter': convergingCounter({ hasDecrements: false }),
  'pn-counter': convergingCounter({ hasDecrements: true }),
  echo: echoes,
};

/** `cas-register` and `fenced-lock` are the checkers of the workloads `register` and `lock`. */
const models: Readonly<Record<string, Generate>> = {
  register: plainRegisters,
  'weak-cas-register': registers({ cas: 'weak' }),
  'strict-cas-register': registers({ cas: 'strict' }),
  'versioned-register': versionedRegisters(1),
  'revision-register': versionedRegisters(5),
  'kv-append': strings,
  map,
  mutex: locks({ hasTokens: false }),
  counter,
  set: changingSets,
  queue: backlog({ order: 'queue' }),
  stack: backlog({ order: 'stack' }),
  list: growingCollections({ f: 'append' }),
  kv: keyValues('etags'),
};

/** Registers where they can show the anomaly, because they are harder than lists. The workloads cover strict serializability. */
const isolationLevels: Readonly<Record<Exclude<Level, 'strict-serializable'>, TransactionOptions>> = {
  'read-uncommitted': { write: 'append', hasSnapshots: true, anomaly: 'duplicate' },
  'read-committed': { write: 'w', hasSnapshots: true, anomaly: 'aborted-read' },
  'read-atomic': { write: 'w', hasSnapshots: true, anomaly: 'fractured-read' },
  causal: { write: 'w', hasSnapshots: true, anomaly: 'fractured-read' },
  'repeatable-read': { write: 'w', anomaly: 'fractured-read' },
  'snapshot-isolation': { write: 'w', hasSnapshots: true, anomaly: 'fractured-read' },
  serializable: { write: 'w', anomaly: 'fractured-read' },
  'strong-session-snapshot-isolation': { write: 'append', hasSnapshots: true, anomaly: 'fractured-read' },
  'strong-snapshot-isolation': { write: 'w', hasSnapshots: true, anomaly: 'stale-read' },
  'strong-session-serializable': { write: 'w', anomaly: 'fractured-read' },
};

function consistencyCells(): Cell[] {
  const cellsOf = (group: string, level: string, generate: Generate): Cell[] =>
    validAndInvalid(`${group} ${level}`, generate, { check: command('--consistency', level) });
  return [
    ...Object.entries(isolationLevels).flatMap(([level, options]) =>
      cellsOf(`isolation ${options.write === 'w' ? 'wr' : 'append'}`, level, transactions(options)),
    ),
    ...guarantees.flatMap((level) =>
      cellsOf(
        'consistency',
        level,
        laggingReplicas(
          level === 'monotonic-reads' || level === 'read-your-writes' ? readBackwards : missCause,
        ),
      ),
    ),
    ...cellsOf('consistency', 'read-after-write', quorumRegisters),
  ];
}

/** Without flags, so the checker is inferred. */
function shapeCells(): Cell[] {
  const manyTimeouts = { timeouts: 0.05 };
  return [
    ...validAndInvalid('shape register one-key', casRegisters, { shape: oneKey }),
    ...validAndInvalid('shape set one-key', sets, { shape: oneKey }),
    validCell('shape register no-timeouts', casRegisters, { shape: { timeouts: 0 } }),
    validCell('shape register five-values many-timeouts', registers({ cas: 'found', values: 5 }), {
      shape: { ...manyTimeouts, clients: 5 },
    }),
    validCell('shape wr many-timeouts', registerTransactions, { shape: manyTimeouts }),
    validCell('shape own-model one-key', plainRegisters, {
      shape: oneKey,
      check: command('--model', ownModelFile),
    }),
  ];
}

function acceptedCells(): Cell[] {
  const known = ['stale-read', 'reads-backwards', 'reads-disagree'];
  const check: LibraryCheck = { via: 'library', model: 'casRegister', known };
  return [
    validCell('accepted register', laggingFollower, { check }),
    ...validAndInvalid('accepted register one-key', laggingFollower, { check, shape: oneKey }),
    validCell('accepted set', growingCollections({ f: 'add', hasStaleReads: true }), {
      check: command('--workload', 'set', '--allow', 'stale'),
    }),
    validCell('accepted queue', backlog({ order: 'queue', hasRedeliveries: true }), {
      check: command('--workload', 'queue', '--allow', 'duplicated'),
    }),
  ];
}

function formatCells(): Cell[] {
  const lengths = [10_000, 100_000, 1_000_000];
  return [
    validCell('format edn', plainRegisters, { file: 'history.edn', lengths }),
    validCell('format records', plainRegisters, { file: 'records.jsonl', lengths }),
    validCell('format gzip', plainRegisters, { file: 'history.jsonl.gz' }),
    validCell('format json', plainRegisters, { file: 'history.json' }),
    validCell('format jepsen-txt', plainRegisters, { file: 'history.txt' }),
    validCell('format jepsen-log', plainRegisters, { file: 'jepsen.log' }),
    validCell('format csv', plainRegisters, { file: 'history.csv' }),
    validCell('format text', plainRegisters, {
      file: 'lines.log',
      check: command('--format', 'text', '--map', mapFile),
    }),
    validCell('format sessions', registerTransactions, { file: 'sessions.txt', shape: { timeouts: 0 } }),
  ];
}

function libraryCells(via: LibraryCheck['via']): Cell[] {
  return [
    ...validAndInvalid(`${via} register`, casRegisters, { check: { via, model: 'casRegister' } }),
    validCell(`${via} own-model`, casRegisters, { check: { via, model: ownModelFile } }),
    validCell(`${via} counter`, counter, { check: { via, model: 'counter' } }),
    ...validAndInvalid(`${via} set`, sets, {
      check: { via, model: 'set' },
      shape: via === 'library' ? oneKey : {},
    }),
  ];
}

/** A valid register history, through the same interface as the cell. */
export function baselineOf({ check: { via } }: Cell): Cell {
  const check = via === 'command' ? command() : { via, model: 'casRegister' };
  return validCell(`baseline ${via}`, casRegisters, { check });
}

export const matrixCells: readonly Cell[] = [
  ...Object.entries(workloads).flatMap(([name, generate]) =>
    validAndInvalid(`workload ${name}`, generate, { check: command('--workload', name) }),
  ),
  ...Object.entries(models).flatMap(([name, generate]) =>
    validAndInvalid(`model ${name}`, generate, { check: command('--model', name) }),
  ),
  ...validAndInvalid('model own-model', casRegisters, { check: command('--model', ownModelFile) }),
  ...consistencyCells(),
  ...shapeCells(),
  ...acceptedCells(),
  ...formatCells(),
  ...libraryCells('library'),
  ...libraryCells('online'),
];
