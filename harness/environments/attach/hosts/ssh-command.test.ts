import { expect, test } from 'vitest';
import { explainSsh } from './ssh-command.ts';

test.each([
  [
    'alice@a: Permission denied (publickey).',
    'it rejected all of your keys; "ssh a" must work without a password',
  ],
  ['Host key verification failed.', 'its host key is unknown; run "ssh a" once and accept the key'],
  ['sudo: a password is required', 'allow passwordless sudo'],
  ['sh: 1: exec: sudo: not found', 'sudo is not installed; log in as root'],
  ['ssh: Could not resolve hostname a: Name or service not known', '--nodes takes the same names as ssh'],
  [
    'ssh: connect to host a port 22: Connection refused',
    'cannot be reached: ssh: connect to host a port 22: ',
  ],
])('%s: the message says what to do', (stderr, message) => {
  expect(explainSsh('a', `a banner\n${stderr}\n`)).toContain(message);
  expect(explainSsh('a', stderr)).not.toContain('\n');
});
