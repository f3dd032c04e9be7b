// Describes client operations and log entries. Pure.

import type { Op } from '../../../../../checkers/history/operation.ts';
import type { Json } from '../../../../../checkers/json.ts';
import type { Command } from '../../../../../cluster/built-in/state-machine/command.ts';

/** Describes an invocation or completion, for the column of the client's node. */
export function describeOperation({ process, type, f, key = '', value, error, found }: Op): string {
  const client = `process ${process}:`;
  if (type === 'invoke') return `${client} invokes ${callText(f, key, value)}`;
  if (type === 'ok') return `${client} ${f} ok${f === 'read' ? `, ${stateText(key, value)}` : ''}`;
  const why = error === undefined ? '' : ` (${error.code})`;
  if (type === 'info') return `${client} ${f} has an unknown outcome${why}`;
  return `${client} ${f} failed${found === undefined ? why : `, ${stateText(key, found.value)}`}`;
}

/** `x = 3`, or `x is absent`. */
export function stateText(key: string, value: Json | undefined): string {
  return value === undefined || value === null ? `${key} is absent` : `${key} = ${valueText(value)}`;
}

function callText(f: string, key: string, value: Json | undefined): string {
  if (f === 'write') return `write ${key} = ${valueText(value)}`;
  if (f === 'cas' && Array.isArray(value)) return `cas ${key} from ${value.map(valueText).join(' to ')}`;
  return `${f} ${key}${value === undefined ? '' : ` ${valueText(value)}`}`;
}

/** Describes the command of a log entry. */
export function describeCommand(command: Command): string {
  switch (command.op) {
    case 'write':
    case 'append':
      return callText(command.op, command.key, command.value);
    case 'cas':
      return callText(command.op, command.key, [command.from, command.to]);
    case 'add':
      return callText(command.op, command.key, command.amount);
    case 'txn':
      return `transaction ${JSON.stringify({ if: command.if, then: command.then, else: command.else })}`;
    case 'once':
      return describeCommand(command.command);
    case 'open-session':
      return `open a client session that expires after ${command.idleMs} ms of inactivity`;
    case 'close-session':
      return 'close a client session';
  }
}

/** `entry 3`, `entries 3 to 5`. */
export function describeRange(from: number, to: number): string {
  return from === to ? `entry ${from}` : `entries ${from} to ${to}`;
}

/** Longer lists are abbreviated to their ends. */
const longestList = 8;

function valueText(value: Json | undefined): string {
  if (value === undefined) return 'nothing';
  if (!Array.isArray(value) || value.length <= longestList) return JSON.stringify(value);
  const list = value.map((item: Json) => JSON.stringify(item));
  return `[${[...list.slice(0, 2), '...', ...list.slice(-4)].join(',')}] (${list.length} values)`;
}
