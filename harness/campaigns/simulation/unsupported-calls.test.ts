import { describe, expect, it } from 'vitest';
import { crashCaveat, unsupportedCallsNote, withUnsupportedCalls } from './unsupported-calls.ts';

const calls = [
  { node: 'n2', program: 'db', call: 'io_uring_setup', error: 'ENOSYS' },
  { node: 'n1', program: 'db', call: 'io_uring_setup', error: 'ENOSYS' },
  { node: 'n2', program: 'proxy', call: 'splice', error: 'EINVAL' },
];

describe('calls that are not simulated', () => {
  it('are listed once in a note, with their nodes', () => {
    expect(
      unsupportedCallsNote([...calls, { node: 'n1', program: 'proxy', call: 'splice', error: 'EINVAL' }]),
    ).toContain('were ignored: splice (EINVAL for proxy on n1, n2).');
    expect(unsupportedCallsNote(calls.slice(0, 2))).toBeUndefined();
  });

  it('are named in the failure of a node that made them, and of no other', () => {
    const failure = (node: string) =>
      withUnsupportedCalls({ stage: 'start', message: 'it exited', node }, calls).message;
    expect(failure('n1')).toBe(
      'it exited; this may be because the simulator does not support io_uring_setup (ENOSYS for db on n1); to check, run the test with --env local or --env docker',
    );
    expect(failure('n3')).toBe('it exited');
  });

  it('are named in the crash of a node that made them, and of no other', () => {
    expect(crashCaveat([{ node: 'n1' }], calls)).toContain(
      'support io_uring_setup (ENOSYS for db on n1); to check',
    );
    expect(crashCaveat([{ node: 'n3' }], calls)).toBeUndefined();
    expect(crashCaveat([], calls)).toBeUndefined();
  });
});
