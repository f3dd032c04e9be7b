// Runs `faultline-capture` in a node's helper container. The engine does not log the output of an exec.

import { EnvironmentError } from '../../harness/core/errors.ts';
import { probePort } from '../../harness/network/helper/protocol.ts';
import { type Attached, demultiplex } from '../engine/attach-stream.ts';
import type { Engine } from '../engine/engine.ts';
import { copyBinary } from '../images/copy-binary.ts';
import { faultlineCapture } from './capture-binary.ts';

const path = '/faultline-capture';

/** `engines` are all engines of the run. Throws EnvironmentError. */
export async function launchCapture(
  [engine, ...others]: readonly [Engine, ...Engine[]],
  container: string,
  peerAddresses: readonly string[],
): Promise<Attached> {
  if (others.length > 0)
    throw new EnvironmentError('the nodes are on several engines, which have no common clock');
  const problem = faultlineCapture.whyNotBuilt(engine.facts.architecture);
  if (problem !== undefined) throw new EnvironmentError(problem);
  await copyBinary(engine, container, faultlineCapture, path);
  return engine.attempt(`run faultline-capture in ${container}`, async (docker) => {
    const command = await docker.getContainer(container).exec({
      Cmd: [path, String(probePort), ...peerAddresses],
      AttachStdin: true,
      AttachStdout: true,
      AttachStderr: true,
    });
    return demultiplex(docker, await command.start({ hijack: true, stdin: true }));
  });
}
