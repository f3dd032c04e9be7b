// How the user's own ssh program is called, and what its errors mean. Pure.

import { quoted } from '../../../core/process/shell.ts';
import { readScript } from './host-script.ts';

export interface SshSettings {
  /** A configuration file in place of the user's own. */
  readonly configFile?: string;
}

const options = {
  BatchMode: 'yes',
  ConnectTimeout: '10',
  // A lost network is noticed after about 6 s, when the host has undone the faults by itself.
  ServerAliveInterval: '2',
  ServerAliveCountMax: '3',
  LogLevel: 'ERROR',
  RequestTTY: 'no',
  RemoteCommand: 'none',
  ControlPersist: 'no',
};

/** How a command shares the connection: `-M -S SOCKET` opens it, and `-S SOCKET` uses it. */
export type Sharing = { readonly opens: string } | { readonly uses: string } | 'none';

export function sshArguments({ configFile }: SshSettings, sharing: Sharing): readonly string[] {
  const shared =
    sharing === 'none'
      ? ['-S', 'none']
      : 'opens' in sharing
        ? ['-M', '-S', sharing.opens, '-o', 'ClearAllForwardings=yes']
        : // Without the shared connection the command fails, in place of opening one of its own.
          ['-S', sharing.uses, '-o', 'ControlMaster=no', '-o', 'ProxyCommand=false'];
  return [
    ...(configFile === undefined ? [] : ['-F', configFile]),
    ...shared,
    ...Object.entries(options).flatMap(([name, value]) => ['-o', `${name}=${value}`]),
  ];
}

/** A shell of root, for a script that goes on to read its input. Its `$0` holds the addresses of the connection. */
export const rootCommand = `sh -c ${quoted(
  'if [ "$(id -u)" = 0 ]; then exec sh -c "$0" "$SSH_CONNECTION"; else exec sudo -n sh -c "$0" "$SSH_CONNECTION"; fi',
)} ${quoted(readScript)}`;

const causes: readonly (readonly [RegExp, string])[] = [
  [/host key verification failed/i, 'its host key is not known: connect once with "ssh HOST", and accept it'],
  [/permission denied/i, 'it accepts none of your keys: "ssh HOST" must work without a password'],
  [/sudo: not found|sudo: command not found/i, 'its user is not root, and there is no sudo: log in as root'],
  [/^sudo: /im, 'its user may not become root: log in as root, or allow sudo without a password'],
  [/could not resolve/i, 'no such host: --nodes takes the names that "ssh" takes'],
];

/** One line: the cause, and what to do. */
export function explainSsh(host: string, stderr: string): string {
  const found = causes.find(([pattern]) => pattern.test(stderr));
  // A shell puts its whole script before the message.
  const last =
    stderr
      .trim()
      .split('\n')
      .at(-1)
      ?.trim()
      .replace(/^.*: exec: /, '') ?? '';
  if (found !== undefined) return `${found[1].replace('HOST', host)} (${last})`;
  return last === '' ? 'ssh ended without a message' : `cannot be reached: ${last}`;
}
