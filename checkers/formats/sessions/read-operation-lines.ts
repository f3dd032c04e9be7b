// Reads the text format of PolySI, Plume, IsoVista and AWDIT: `r(key,value,session,transaction)` or `w(…)` on each line.

import { FormatError } from '../../history/history-file-error.ts';
import type { Json } from '../../json.ts';
import { bare } from '../../json-errors.ts';
import type { ImportedHistory } from '../rules/imported-history.ts';
import {
  addSessions,
  exactInteger,
  type SessionOperation,
  type SessionTransaction,
  withoutInitialWrites,
} from './session-transactions.ts';

const operation = /^([rw])\s*\(\s*([^\s,()]+)\s*,\s*(\d+|null|nil)\s*,\s*(\d+)\s*,\s*(-?\d+)\s*\)\s*[;,]?$/i;
const allowed = 'r(key,value,session,transaction) or w(…), with transaction -1 if it was aborted';

/** Throws a FormatError, or a HistoryFileError. */
export function readOperationLines(text: string, history: ImportedHistory): void {
  const sessions = new Map<number | string, SessionTransaction[]>();
  const open = new Map<string, SessionOperation[]>();
  for (const [at, whole] of text.split(/\r\n?|\n/).entries()) {
    const content = whole.trim();
    if (content === '' || /^(?:#|\/\/)/.test(content)) continue;
    const line = at + 1;
    const [, name = '', key = '', value = '', session = '', id = ''] = operation.exec(content) ?? [];
    const isWrite = name.toLowerCase() === 'w';
    if (name === '' || (isWrite && !/^\d/.test(value)))
      throw new FormatError(`found ${bare(content)}; expected ${allowed}`, { line });
    const transaction = `${session} ${id}`;
    let operations = open.get(transaction);
    if (operations === undefined) {
      operations = [];
      open.set(transaction, operations);
      const process = exactInteger(session);
      const others = sessions.get(process) ?? [];
      sessions.set(process, others);
      others.push({ isCommitted: !id.startsWith('-'), operations });
    }
    operations.push({
      isWrite,
      key: keyOf(key),
      value: /^\d/.test(value) ? exactInteger(value) : null,
      line,
    });
  }
  addSessions(withoutInitialWrites(sessions), history);
}

function keyOf(text: string): Json {
  return /^\d+$/.test(text) ? exactInteger(text) : text;
}
