import { expect, it } from 'vitest';
import { mostRepeatedLine } from './repeated-line.ts';

it('counts lines that differ only in times and IDs as one message', () => {
  const log = [
    '10:00:00 starting',
    '10:00:01 peer 8e9e05c52164694d rejected the handshake',
    '    at connect (net.js:1)',
    '    at connect (net.js:2)',
    '10:00:02 retrying',
    '10:00:03 peer fd422379fda50e48 rejected the handshake',
    '    at connect (net.js:1)',
    '    at connect (net.js:2)',
    '10:00:15 peer 91bc3c398fb3c146 rejected the handshake',
  ].join('\r\n');
  expect(mostRepeatedLine(log)).toEqual({
    line: '10:00:15 peer 91bc3c398fb3c146 rejected the handshake',
    count: 3,
  });
});

it('finds nothing in a log without repetition', () => {
  expect(mostRepeatedLine('starting\n\n\n\n---\n---\n---\nlistening\nlistening\n')).toBeUndefined();
});
