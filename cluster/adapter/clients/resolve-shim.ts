// Finds the program behind a shim of pyenv, rbenv, asdf and similar version managers. A shim starts about twenty processes
// each time it runs, which takes longer than starting the interpreter.

import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { basename, dirname, isAbsolute, join } from 'node:path';

/** The path that the version manager chooses for `command`, or `command` itself if it is not such a shim. */
export function resolveShim(command: string, path = process.env['PATH'] ?? ''): string {
  const candidates = command.includes('/') ? [command] : path.split(':').map((each) => join(each, command));
  const shim = candidates.find(existsSync);
  if (shim === undefined || basename(dirname(shim)) !== 'shims') return command;
  const script = readScript(shim);
  const [, manager] = /^exec "?([^"\s]+)"? exec /m.exec(script) ?? [];
  if (manager === undefined) return command;
  const exported = [...script.matchAll(/^export (\w+)="([^"$]*)"$/gm)].map(([, name, value]) => [
    name,
    value,
  ]);
  const { status, stdout } = spawnSync(manager, ['which', basename(shim)], {
    encoding: 'utf8',
    env: { ...process.env, PATH: path, ...Object.fromEntries(exported) },
  });
  return status === 0 && isAbsolute(stdout.trim()) ? stdout.trim() : command;
}

function readScript(file: string): string {
  try {
    return readFileSync(file, 'latin1');
  } catch {
    return '';
  }
}
