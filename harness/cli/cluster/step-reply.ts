// What a command prints for the result of its verb.

import type { CallOutcome } from '../../api/scenario.ts';
import { exitCodes } from '../../core/exit-codes.ts';
import type { Reply } from './control-port.ts';
import { isNodes, type TypedCommand } from './typed-command.ts';

/** A correct store may refuse any call, so a refusal is no error. */
export function replyTo(command: TypedCommand, result: unknown, isRead: boolean): Reply {
  const text =
    command.kind === 'call' ? outcomeText(result as CallOutcome, isRead) : resultText(command, result);
  return { kind: 'done', text, exitCode: exitCodes.valid };
}

function outcomeText({ type, node, value, error }: CallOutcome, isRead: boolean): string {
  if (type === 'ok') return `${node}: ok${isRead || value !== null ? ` ${JSON.stringify(value)}` : ''}`;
  const outcome = type === 'fail' ? 'failed' : 'unknown outcome';
  return `${node}: ${outcome}: ${error?.message ?? error?.code ?? 'no reason given'}`;
}

function resultText({ verb, args }: TypedCommand, result: unknown): string {
  if (typeof result === 'string') return result;
  if (Array.isArray(result)) return `${verb}: ${result.join(', ') || 'no node was affected'}`;
  const sides = args.filter(isNodes).map(({ names }) => names.join(', '));
  return `${verb}: ${sides.join(' | ') || 'done'}`;
}
