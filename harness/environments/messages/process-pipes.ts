// Connects a node's stdin and stdout to named pipes. The environment then need not know that its processes exchange
// messages, and can still start, kill and pause them.

import { constants, openSync, rmSync } from 'node:fs';
import { Socket } from 'node:net';
import { join } from 'node:path';
import { execa } from 'execa';
import { jsonLine } from '../../core/process/request-channel.ts';

export interface ProcessPipes {
  /**
   * The command that runs `argv` in this directory, with the pipes as its standard input and
   * output.
   */
  argvOf(argv: readonly string[], workingDirectory: string): readonly string[];
  write(message: object): void;
  close(): void;
}

/** Creates the pipes `<name>.in` and `<name>.out` in `directory`, which must exist. */
export async function openPipes(
  directory: string,
  name: string,
  onLine: (line: string) => void,
): Promise<ProcessPipes> {
  const paths = [join(directory, `${name}.in`), join(directory, `${name}.out`)] as const;
  const unlink = (): void => {
    for (const path of paths) rmSync(path, { force: true });
  };
  unlink();
  await execa('mkfifo', paths);
  // Open for both directions, so that neither side waits for the other one to open it.
  const [input, output] = paths.map((path) => openSync(path, constants.O_RDWR | constants.O_NONBLOCK));
  const stdin = new Socket({ fd: input!, readable: false, writable: true });
  const stdout = new Socket({ fd: output!, readable: true, writable: false });
  for (const pipe of [stdin, stdout]) pipe.on('error', () => undefined);
  let isOpen = true;
  let rest = '';
  stdout.setEncoding('utf8').on('data', (text: string) => {
    // The process has opened both pipes by now. Leaving them in the run directory would block tools that copy it.
    unlink();
    const lines = (rest + text).split('\n');
    rest = lines.pop() ?? '';
    for (const line of lines) if (isOpen) onLine(line);
  });
  return {
    argvOf: (argv, workingDirectory) => [
      '/bin/sh',
      '-c',
      'cd "$0" && in=$1 out=$2 && shift 2 && exec "$@" <"$in" >"$out"',
      workingDirectory,
      ...paths,
      ...argv,
    ],
    write: (message) => void stdin.write(jsonLine(message)),
    close() {
      isOpen = false;
      unlink();
      stdin.destroy();
      stdout.destroy();
    },
  };
}
