// Asks the simulator to hold threads in rare code, and names the places where it did.

import type { NodeName } from '../core/environment.ts';
import { goFunctionName, nativeFunctionName } from '../core/function-names.ts';
import { eventually } from '../core/process/os-process.ts';
import type { Hold, RareCode } from '../core/rare-code.ts';
import { sendCommand } from './commands.ts';
import type { SharedMoment } from './crash-moments.ts';

/** An element of the simulator's answer to `holds`. */
interface RawHold {
  readonly node: NodeName;
  /** `log`, or the source of the function's name. */
  readonly kind: string;
  readonly name: string;
}

/** Shorter than the time for which the simulator holds a thread that it has caught. */
const pollIntervalMs = 8;

export function placeOf({ kind, name: symbol }: Omit<RawHold, 'node'>): string {
  if (kind === 'log') return `a log line with the words "${symbol}"`;
  const { group, name } = (kind === 'go' ? goFunctionName : nativeFunctionName)(symbol) ?? { name: symbol };
  if (group === undefined) return name;
  return kind === 'go'
    ? `${group
        .replace(/\/v\d+$/, '')
        .split('/')
        .at(-1)}.${name}`
    : `${group}::${name}`;
}

/** The latest holds on this node since the last call, oldest first. Without a node: the result of `catch`. */
export function takeHolds(node?: NodeName): readonly Hold[] {
  const holds = JSON.parse(sendCommand('holds', ...(node === undefined ? [] : [node]))) as readonly RawHold[];
  return holds.map((hold) => ({ node: hold.node, place: placeOf(hold) }));
}

export function simulatedRareCode(moment: SharedMoment): RareCode {
  return {
    watch: () => void sendCommand('watch-code'),
    async awaitPlace(nodes, count, timeoutMs) {
      let caught: Hold | undefined;
      sendCommand('catch', count, ...nodes);
      if (await eventually(() => (caught = takeHolds()[0]) !== undefined, timeoutMs, pollIntervalMs))
        moment.setToNow();
      else sendCommand('catch', 0);
      return caught;
    },
  };
}
