// Listens for the simulator's moments (native/cluster/moments.h).

import type { NodeName } from '../core/environment.ts';
import { type ExactMoment, type MomentKind, type MomentWatch, momentKinds } from '../core/moment-watch.ts';
import { sendCommand } from './commands.ts';

/** A process without a handler ignores it. */
const momentSignal = 'SIGURG';

export class SimulatedMoments implements MomentWatch {
  #listener: ((moments: readonly ExactMoment[]) => void) | undefined;

  watch(
    nodes: readonly NodeName[],
    kinds: readonly MomentKind[],
    listener: (moments: readonly ExactMoment[]) => void,
  ): void {
    if (this.#listener === undefined) process.on(momentSignal, this.#fetch);
    this.#listener = listener;
    const kindSet = kinds.reduce((bits, kind) => bits | (1 << momentKinds.indexOf(kind)), 0);
    sendCommand('moments-watch', process.pid, kindSet, ...nodes);
  }

  decide({ number }: ExactMoment, fate: 'through' | 'unsent'): void {
    sendCommand('fate', number, fate);
  }

  hold({ number }: ExactMoment): (() => void) | undefined {
    const heldAs = sendCommand('fate', number, 'held');
    return heldAs === '' ? undefined : () => void sendCommand('release', heldAs);
  }

  stop(): void {
    process.off(momentSignal, this.#fetch);
  }

  readonly #fetch = (): void => {
    this.#listener?.(sendCommand('moments').split('\n').slice(0, -1).map(parseMoment));
  };
}

function parseMoment(line: string): ExactMoment {
  const [number, kindNumber, node = '', peer = '', size, diskSites = '', unsynced, response, cut] =
    line.split(' ');
  const kind = momentKinds[Number(kindNumber)] as MomentKind;
  return {
    number: Number(number),
    kind,
    node,
    ...(kind === 'message' && { peer }),
    size: Number(size),
    diskSites,
    isUnsynced: unsynced === '1',
    isResponse: response === '1',
    isCut: cut === '1',
  };
}
