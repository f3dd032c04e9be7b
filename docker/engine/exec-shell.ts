// Runs commands in a container with `docker exec`. The engine owns each command's process, so none is left to the
// container's main process.

import { PassThrough } from 'node:stream';
import { text } from 'node:stream/consumers';
import { EnvironmentError } from '../../harness/core/errors.ts';
import type { Shell } from '../../harness/core/process/shell.ts';
import type { Engine } from './engine.ts';

const defaultTimeoutMs = 10_000;

/** Ignores the container's preloaded libraries, which are meant only for its own process. */
export function execShell(
  engine: Engine,
  { id, container }: { readonly id: string; readonly container: string },
  user = '0',
  sh = 'sh',
): Shell {
  return {
    async run(script, timeoutMs = defaultTimeoutMs) {
      const output = await engine.attempt(
        `run a command in ${container}`,
        async (docker) => {
          const command = await docker.getContainer(id).exec({
            Cmd: [sh, '-c', `"$0" -c "$1" 2>&1; printf '\\nstatus %s' "$?"`, sh, script],
            User: user,
            Env: ['LD_PRELOAD='],
            AttachStdout: true,
          });
          const stream = await command.start({});
          const stdout = new PassThrough();
          docker.modem.demuxStream(stream, stdout, stdout);
          stream.on('end', () => stdout.end());
          stream.on('error', (error) => stdout.destroy(error));
          return text(stdout);
        },
        timeoutMs,
      );
      const [, stdout = '', status] = /^([\s\S]*)\nstatus (\d+)$/.exec(output) ?? [];
      if (status !== undefined) return { stdout, status: Number(status) };
      throw new EnvironmentError(`could not run a command in ${container}: ${output.trim().slice(0, 200)}`);
    },
  };
}
