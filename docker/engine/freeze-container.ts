// Freezes a container through its cgroup.

import type { Engine } from './engine.ts';

const maxAttempts = 5;

/**
 * On a busy machine runc can give up before the kernel has frozen all processes. It thaws them then, so the next attempt begins
 * from a running container.
 */
export async function freezeContainer(engine: Engine, id: string, name = id): Promise<void> {
  for (let attempt = 1; ; attempt++) {
    try {
      await engine.attempt(`freeze the container ${name}`, (docker) => docker.getContainer(id).pause());
      return;
    } catch (error) {
      if (attempt === maxAttempts || !(error as Error).message.includes('unable to freeze')) throw error;
    }
  }
}
