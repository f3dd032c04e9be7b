// Builds ssh command lines, and interprets their errors. Pure.

import { quoted } from '../../../core/process/shell.ts';
import { readScript } from './host-script.ts';

export interface SshSettings {
  /** A configuration file in place of the user's own. */
  readonly configFile?: string;
}

const options = {
  BatchMode: 'yes',
  ConnectTimeout: '10',
  // Detects a lost network after about 6 s, by which time the host has undone the faults automatically.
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

/** A root shell, for a script that then reads its input. Its `$0` holds the connection's addresses. */
export const rootCommand = `sh -c ${quoted(
  'if [ "$(id -u)" = 0 ]; then exec sh -c "$0" "$SSH_CONNECTION"; else exec sudo -n sh -c "$0" "$SSH_CONNECTION"; fi',
)} ${quoted(readScript)}`;

const causes: readonly (readonly [RegExp, string])[] = [
  [/host key verification failed/i, 'its host key is unknown; run "ssh HOST" once and accept the key'],
  [/permission denied/i, 'it rejected all of your keys; "ssh HOST" must work without a password'],
  [
    /sudo: not found|sudo: command not found/i,
    'the user is not root and sudo is not installed; log in as root',
  ],
  [/^sudo: /im, 'the user cannot become root; log in as root, or allow passwordless sudo'],
  [/could not resolve/i, 'unknown host; --nodes takes the same names as ssh'],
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
  return last === '' ? 'ssh exited without a message' : `cannot be reached: ${last}`;
}
