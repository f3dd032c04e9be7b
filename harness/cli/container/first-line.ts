// The first line on the stdin of a command in a container. It has the user's variables, which "docker inspect" must not show.

import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { WriteStream } from 'node:tty';
import { firstLineVariable } from './first-line-variable.ts';

type Terminal = Pick<NodeJS.WriteStream, 'isTTY' | 'columns'>;

interface FirstLine {
  readonly variables: NodeJS.ProcessEnv;
  readonly stdout: Terminal;
  readonly stderr: Terminal;
}

export function firstLine(variables: NodeJS.ProcessEnv): string {
  const terminal = ({ isTTY, columns }: Terminal): Terminal => ({ isTTY, columns });
  const line: FirstLine = {
    variables,
    stdout: terminal(process.stdout),
    stderr: terminal(process.stderr),
  };
  return `${JSON.stringify(line)}\n`;
}

/** Makes this process look like the one outside. It is interrupted if that one ends, even by `kill -9`. */
export async function adoptFirstLine(): Promise<void> {
  const lines = createInterface(process.stdin);
  lines.on('close', () => process.kill(process.pid, 'SIGTERM'));
  const [text] = (await once(lines, 'line')) as [string];
  // The open pipe alone must not keep a stalled command alive.
  process.stdin.unref();
  const { variables, stdout, stderr } = JSON.parse(text) as FirstLine;
  Reflect.deleteProperty(process.env, firstLineVariable);
  Object.assign(process.env, variables);
  imitate(process.stdout, stdout);
  imitate(process.stderr, stderr);
}

/** The stream is a pipe, which lacks a terminal's methods. These two depend only on the variables. */
function imitate(stream: NodeJS.WriteStream, terminal: Terminal): void {
  Object.assign(stream, terminal);
  if (!terminal.isTTY) return;
  stream.hasColors = WriteStream.prototype.hasColors.bind(stream);
  stream.getColorDepth = WriteStream.prototype.getColorDepth.bind(stream);
}
