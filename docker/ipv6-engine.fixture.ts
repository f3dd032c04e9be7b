// Tests that need IPv6 between containers. A network with IPv6 would change a host that does not forward it (see
// engine/make-network.ts), so on such a machine their file runs again, on the host of a private engine.

import { describe, expect, it } from 'vitest';
import { scriptPath } from '../harness/core/process/script-path.ts';
import { Engine } from './engine/engine.ts';
import { forwardsIpv6 } from './engine/ipv6-forwarding.ts';
import { describeDocker, dockerOrSkip } from './engine.fixture.ts';
import { helperImage } from './images/helper-image.fixture.ts';
import { lacksPrivateEngine, startPrivateEngine } from './private-engine.fixture.ts';

const nestedVariable = 'FAULTLINE_ON_PRIVATE_ENGINE';

/** Like `describeDocker`, with an engine whose host forwards IPv6. `file` is the caller's path, and holds no other tests. */
export async function describeDockerWithIpv6(
  title: string,
  file: string,
  body: (engine: Engine) => void,
): Promise<void> {
  const shared = await dockerOrSkip();
  if (!(shared instanceof Engine) || process.env[nestedVariable] !== undefined || (await hasIpv6(shared)))
    return describeDocker(title, body);
  describe.skipIf(lacksPrivateEngine(title))(title, () => {
    it('passes its tests on a private engine', { timeout: 1_800_000 }, async () => {
      await using engine = await startPrivateEngine(shared);
      await engine.forwardIpv6();
      const { exitCode, all } = await engine.start(
        [process.execPath, 'node_modules/vitest/vitest.mjs', 'run', file],
        { cwd: scriptPath('..'), env: { [nestedVariable]: '1', CI: 'true' } },
      );
      expect(exitCode, all).toBe(0);
    });
  });
}

async function hasIpv6(engine: Engine): Promise<boolean> {
  const { name } = await helperImage(engine);
  return forwardsIpv6(engine, name, {});
}
