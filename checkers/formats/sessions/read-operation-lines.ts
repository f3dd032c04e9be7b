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
  let line = 0;
  for (const whole of linesOf(text)) {
    line++;
    const content = whole.trim();
    if (content === '' || content.startsWith('#') || content.startsWith('//')) continue;
    const {
      1: name = '',
      2: key = '',
      3: value = '',
      4: session = '',
      5: id = '',
    } = operation.exec(content) ?? [];
    const isWrite = name.toLowerCase() === 'w';
    const isNumber = /^\d/.test(value);
    if (name === '' || (isWrite && !isNumber))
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
      value: isNumber ? exactInteger(value) : null,
      line,
    });
  }
  addSessions(withoutInitialWrites(sessions), history);
}

/** One at a time, so that they do not outlive the young generation of the heap. */
function* linesOf(text: string): Generator<string> {
  const lines = text.replaceAll(/\r\n?/g, '\n');
  let start = 0;
  for (let end = lines.indexOf('\n'); end !== -1; start = end + 1, end = lines.indexOf('\n', start))
    yield lines.slice(start, end);
  yield lines.slice(start);
}

function keyOf(text: string): Json {
  return /^\d+$/.test(text) ? exactInteger(text) : text;
}
