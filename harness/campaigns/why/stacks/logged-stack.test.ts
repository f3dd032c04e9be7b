import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { crashSite, describeCrash } from '../../../core/crash-logs/crash-site.ts';
import { crashExcerpt } from '../../../core/crash-logs/process-log.ts';
import { loggedStack } from './logged-stack.ts';

/** Real output of programs that log an unrelated error before they crash. */
const recorded = (name: string): string =>
  readFileSync(new URL(`../../../core/crash-logs/testdata/crashes/${name}.txt`, import.meta.url), 'utf8');
const exit = (log: string) => ({ node: 'n1', code: 1, signal: null, lastWords: crashExcerpt(log) });
const typeError = "TypeError: Cannot read properties of undefined (reading 'term')";

function ownFrame(log: string): string | undefined {
  const frame = loggedStack(exit(log)).find(({ isOwn }) => isOwn);
  return frame && `${frame.function} ${frame.file?.replace('/srv/store/', '')}:${frame.line}`;
}

it.each([
  ['node-type', typeError, 'Log.apply store.mjs:6'],
  ['node-assert', 'AssertionError [ERR_ASSERTION]: index is behind', 'Object.commit store.mjs:10'],
  ['node-json', 'SyntaxError: Unexpected end of JSON input', 'Object.decode node_modules/wal/index.js:1'],
  ['node-cause', 'Error: cannot open the log', 'Log.apply store.mjs:6'],
  ['node-event', 'Error: connect ENOENT ./peer.sock', undefined],
  ['node-text', 'no quorum', undefined],
  ['node-logged', `stopping: ${typeError}`, 'Log.apply store.mjs:6'],
  ['python-atexit', 'json.decoder.JSONDecodeError: Expecting value', 'recover store.py:5'],
  ['python-chain', 'RuntimeError: the state file has no term', 'recover store.py:8'],
  ['python-segv', 'Fatal Python error', '<module> store.py:10'],
  ['java', 'Exception in thread "main" java.lang.IllegalStateException', 'Store.load Store.java:1'],
  ['java-thread', 'Exception in thread "applier-N" java.lang.IndexOutOfBounds', 'Store.apply Store.java:2'],
  ['rust-eq', 'panicked at main.rs:2', undefined],
  ['rust-unwrap', 'panicked at main.rs:3', undefined],
  ['go-nil', 'panic: runtime error', undefined],
])('%s', (name, reason, frame) => {
  for (const log of [recorded(name), recorded(name).replaceAll('\n', '\r\n')]) {
    expect(describeCrash(exit(log)).replaceAll(/-\d+"/g, '-N"')).toContain(reason);
    expect(ownFrame(log)).toBe(frame);
  }
});

it.each(['node-logged', 'python-atexit', 'java-thread'])(
  'ignores an exception that was survived: %s',
  (name) => {
    expect(ownFrame(`${recorded(name)}wal: bad magic\n`)).toBeUndefined();
    expect(loggedStack({ ...exit(recorded(name)), code: null, signal: 'SIGSEGV' })).toEqual([]);
  },
);

it('finds an error above a long list of its properties', () => {
  const log = recorded('node-assert').replace('  actual: 3,\n', '            a: 3,\n'.repeat(900));
  expect(crashSite(exit(log))).toMatch(/^AssertionError/);
  expect(ownFrame(log)).toBe('Object.commit store.mjs:10');
});
