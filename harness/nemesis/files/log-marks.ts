// A panic is a correct response to damaged data or a failed disk call. These marks separate what a node logged
// before that from what it did afterwards.

import { stat } from 'node:fs/promises';
import { createInterface } from 'node:readline';
import { Readable } from 'node:stream';
import * as v from 'valibot';
import { type FaultOnNode, faultsOnNodes } from '../../../checkers/faults/fault-effects.ts';
import { faultCalls } from '../../../checkers/faults/fault-spans.ts';
import type { History } from '../../../checkers/history/history.ts';
import type { Node } from '../../core/environment.ts';
import { readInBlocks } from '../../core/output-files.ts';
import { systemOfNode } from '../../core/system-roles.ts';
import { diskFaults } from '../../facts/disk-faults.ts';
import { type LogMark, lineLimit, matchesAny, maxLineLength } from '../../facts/node-logs.ts';
import type { FaultContext } from '../fault-context.ts';
import type { Details } from '../outcomes.ts';

const damagingCalls = [
  { from: ['corrupt'], to: ['mend'] },
  ...diskFaults.flatMap(({ disk, inject, heal }) =>
    disk === 'slows' ? [] : { from: [inject.action], to: [heal.action] },
  ),
];

const markSchema = v.object({
  logBytes: v.optional(v.number(), 0),
  forbiddenLines: v.optional(v.array(v.string()), []),
});

/** Evidence for the injection of such a fault. */
export async function markLogs(node: Node, { system }: FaultContext): Promise<Details> {
  const { logs } = systemOfNode(system, node.name);
  if (logs?.never === undefined) return {};
  const logBytes = (await stat(node.logFiles[0] ?? '').catch(() => undefined))?.size ?? 0;
  // Logs that the store writes itself may be rotated or truncated, so an offset would not do.
  const forbiddenLines: string[] = [];
  const isKept = lineLimit();
  for (const file of logs.files?.(node) ?? []) {
    try {
      for await (const line of createInterface({ input: Readable.from(readInBlocks(node, file)) }))
        if (matchesAny(line, logs.never) && isKept(line)) forbiddenLines.push(line.slice(0, maxLineLength));
    } catch {
      // The store may create the file later.
    }
  }
  return { logBytes, ...(forbiddenLines.length > 0 && { forbiddenLines }) };
}

/** Evidence for its heal, in an environment that sees the calls fail. */
export function markFirstError(node: Node, { system }: FaultContext): Details {
  const { logs } = systemOfNode(system, node.name);
  const logBytes = logs?.never && node.syscallFaults?.logBytesAtFirstError();
  return logBytes === undefined ? {} : { logBytes };
}

/** Newest first. */
function damagingFaults(history: History): readonly FaultOnNode[] {
  const calls = faultCalls(history);
  return damagingCalls
    .flatMap((band) => faultsOnNodes(calls, band))
    .filter(({ heal }) => heal?.['affectedCalls'] !== 0)
    .toSorted((a, b) => b.call.index - a.call.index);
}

/** For each node that may panic, the mark of the first fault that reached it. */
export function logMarks(history: History): ReadonlyMap<string, LogMark> {
  return new Map(
    damagingFaults(history).map(({ node, injection, heal }) => [
      node,
      v.parse(markSchema, { ...injection, ...heal }),
    ]),
  );
}
