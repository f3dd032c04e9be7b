// Watches containers for exits, starts and removals, whatever caused them.

import { createInterface } from 'node:readline';
import type { Readable } from 'node:stream';
import type { Engine } from '../engine/engine.ts';

export interface ContainerEvent {
  readonly id: string;
  readonly what: 'die' | 'start' | 'destroy';
  readonly exitCode: number;
}

/** Returns a function that stops watching. `onLost` is called if the engine closes the stream. */
export async function watchContainers(
  engine: Engine,
  ids: readonly string[],
  onEvent: (event: ContainerEvent) => void,
  onLost: () => void,
): Promise<() => void> {
  const stream = (await engine.attempt('watch the containers', (docker) =>
    docker.getEvents({
      filters: { type: ['container'], container: [...ids], event: ['die', 'start', 'destroy'] },
    }),
  )) as Readable;
  let isEnded = false;
  const lines = createInterface({ input: stream });
  lines.on('line', (line) => {
    const event = parseEvent(line);
    if (event !== undefined && !isEnded) onEvent(event);
  });
  const end = () => {
    if (!isEnded) onLost();
    isEnded = true;
  };
  stream.on('error', end);
  lines.on('error', end);
  lines.on('close', end);
  return () => {
    isEnded = true;
    stream.destroy();
  };
}

function parseEvent(line: string): ContainerEvent | undefined {
  const { Action: what, Actor: actor } = JSON.parse(line) as {
    readonly Action?: string;
    readonly Actor?: { readonly ID?: string; readonly Attributes?: { readonly exitCode?: string } };
  };
  if (what !== 'die' && what !== 'start' && what !== 'destroy') return undefined;
  return { id: actor?.ID ?? '', what, exitCode: Number(actor?.Attributes?.exitCode ?? 0) };
}
