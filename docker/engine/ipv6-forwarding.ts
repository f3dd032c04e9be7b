// Reads whether an engine's host forwards IPv6. A container does that, because this machine's /proc is not the host's if the engine is
// remote or in a virtual machine, or if this process runs in a container.

import { EnvironmentError } from '../../harness/core/errors.ts';
import type { Engine } from './engine.ts';

/** The engine turns on both, unless both are on. */
const script = 'cd /proc/sys/net/ipv6/conf && grep -qx 1 all/forwarding && grep -qx 1 default/forwarding';

/** `image` needs a shell. False if the engine does not allow host networking, since the setting is then unknown. */
export async function forwardsIpv6(
  engine: Engine,
  image: string,
  labels: Readonly<Record<string, string>>,
): Promise<boolean> {
  try {
    return await engine.attempt("read its host's IPv6 settings", async (docker) => {
      const container = await docker.createContainer({
        Image: image,
        Labels: { ...labels },
        User: '65534:65534',
        Entrypoint: ['sh', '-c', script],
        HostConfig: {
          NetworkMode: 'host',
          // An engine that remaps users allows host networking only with this.
          UsernsMode: 'host',
          CapDrop: ['ALL'],
          SecurityOpt: ['no-new-privileges'],
        },
      });
      try {
        await container.start();
        const { StatusCode } = (await container.wait()) as { readonly StatusCode: number };
        return StatusCode === 0;
      } finally {
        await container.remove({ force: true, v: true });
      }
    });
  } catch (error) {
    if (error instanceof EnvironmentError) return false;
    throw error;
  }
}
