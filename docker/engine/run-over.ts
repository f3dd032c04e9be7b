// Decides whether a run has ended, as far as this machine can tell.

import type { Engine } from './engine.ts';
import { runLabel } from './labels.ts';
import { isOwnerDead } from './owner.ts';

/** A living run may restart all of its containers for a moment. */
const restartTimeoutMs = 60_000;

/**
 * A run from another machine, or from before this one rebooted, is over once all of its containers have been stopped for a
 * minute.
 */
export async function isRunOver(engine: Engine, run: string, owner: string | undefined): Promise<boolean> {
  const isDead = await isOwnerDead(engine, owner);
  if (isDead !== undefined) return isDead;
  const { SystemTime: now } = (await engine.attempt("read the engine's time", (docker) => docker.info())) as {
    readonly SystemTime: string;
  };
  const containers = await engine.containers(`${runLabel}=${run}`);
  const ends = await Promise.all(
    containers.map(async ({ Id }) => {
      const facts = await engine.look(Id);
      if (facts === undefined) return 0;
      const { Running, FinishedAt } = facts.State;
      return Running ? Number.POSITIVE_INFINITY : Math.max(Date.parse(FinishedAt), Date.parse(facts.Created));
    }),
  );
  return ends.length > 0 && ends.every((end) => Date.parse(now) - end > restartTimeoutMs);
}
