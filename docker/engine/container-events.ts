// Follows what the engine reports about containers, whoever caused it.

import { createInterface } from 'node:readline';
import type { Readable } from 'node:stream';
import type { Engine } from './engine.ts';

/** `kill`, `stop` and `restart` are requests to the engine. `die` is reported for every exit. */
const actions = ['start', 'kill', 'stop', 'restart', 'pause', 'die', 'destroy'] as const;

export type ContainerAction = (typeof actions)[number];

export interface ContainerEvent {
  readonly id: string;
  readonly name: string;
  readonly what: ContainerAction;
  readonly exitCode: number;
}

/**
 * `containers` are IDs or names. Docker matches them as prefixes, so events of other containers may come too. Returns a function
 * that stops watching. `onLost` is called if the engine closes the stream.
 */
export async function watchContainers(
  engine: Engine,
  containers: readonly string[],
  onEvent: (event: ContainerEvent) => void,
  onLost: () => void,
): Promise<() => void> {
  const stream = (await engine.attempt('watch the containers', (docker) =>
    docker.getEvents({
      filters: { type: ['container'], container: [...containers], event: [...actions] },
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
  const { Action: action, Actor: actor } = JSON.parse(line) as {
    readonly Action?: string;
    readonly Actor?: {
      readonly ID?: string;
      readonly Attributes?: { readonly name?: string; readonly exitCode?: string };
    };
  };
  const what = actions.find((each) => each === action);
  if (what === undefined) return undefined;
  const { name = '', exitCode = 0 } = actor?.Attributes ?? {};
  return { id: actor?.ID ?? '', name, what, exitCode: Number(exitCode) };
}
