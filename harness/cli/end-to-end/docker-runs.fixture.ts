// Looks at runs in Docker from outside: how far they are, and what they have on the engine.

import { readFile, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { expect } from 'vitest';
import type { Engine } from '../../../docker/engine/engine.ts';
import { runLabel } from '../../../docker/engine/labels.ts';
import { eventually, type Workplace } from './compiled-tool.fixture.ts';

/** A directory for one test, since the tests run at the same time. */
export function runsIn(place: Workplace, engine: Engine) {
  const runOf = async (out: string): Promise<string> => {
    const ledger = await readFile(join(place.path, out, 'latest', 'ledger.jsonl'), 'utf8');
    const run = /"run":"([0-9a-f]+)"/.exec(ledger)?.[1];
    if (run === undefined) throw new Error(`the ledger of ${out} names no run`);
    return run;
  };
  return {
    place,
    runOf,
    isAllGone: async (out: string) => expect(await thingsOf(engine, await runOf(out))).toEqual([]),
    /** Waits until the run has recorded operations under a fault. */
    whileOperating: (out: string) =>
      eventually(300_000, async () => {
        const history = join(place.path, out, 'latest', 'history.jsonl');
        if ((await stat(history).catch(() => undefined)) === undefined) return undefined;
        return /"evidence":\{"[^\n]*"status":"applied"/.test(await readFile(history, 'utf8'))
          ? true
          : undefined;
      }),
  };
}

/** Names of all objects of a run on the engine. */
export async function thingsOf(engine: Engine, run: string): Promise<string[]> {
  const filters = { label: [`${runLabel}=${run}`] };
  return engine.attempt('list what a run has', async (docker) => {
    const containers = await docker.listContainers({ all: true, filters });
    const networks = await docker.listNetworks({ filters });
    const { Volumes: volumes } = await docker.listVolumes({ filters });
    return [
      ...containers.flatMap(({ Names: names }) => names),
      ...networks.map(({ Name: name }) => name),
      ...(volumes ?? []).map(({ Name: name }) => name),
    ];
  });
}
