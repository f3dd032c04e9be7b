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
      withUnsupportedCalls({ stage: 'start', message: 'no io_uring', node }, calls).message;
    expect(failure('n1')).toBe(
      'no io_uring; this may be because the simulator does not support io_uring_setup (ENOSYS for db on n1); to check, run the test with --env local or --env docker',
    );
    expect(failure('n3')).toBe('no io_uring');
  });

  it('are named in the crash of a node that made them, and of no other', () => {
    expect(crashCaveat([{ node: 'n1', lastWords: 'Function not implemented' }], calls)).toContain(
      'support io_uring_setup (ENOSYS for db on n1); to check',
    );
    expect(crashCaveat([{ node: 'n3', lastWords: 'ENOSYS' }], calls)).toBeUndefined();
    expect(crashCaveat([], calls)).toBeUndefined();
  });

  it('leave out a probe for io_uring that the node does not complain about', () => {
    expect(crashCaveat([{ node: 'n1', lastWords: 'TypeError during recovery' }], calls)).toBeUndefined();
    expect(crashCaveat([{ node: 'n2', lastWords: '' }], calls)).toContain(
      'support splice (EINVAL for proxy on n2);',
    );
    expect(withUnsupportedCalls({ stage: 'start', message: 'it exited', node: 'n1' }, calls).message).toBe(
      'it exited',
    );
  });
});
