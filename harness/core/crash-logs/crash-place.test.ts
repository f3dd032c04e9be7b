import { expect, it } from 'vitest';
import { crashSite } from './crash-site.ts';

const exit = (lastWords: string, code = 1) => ({ code, signal: null, lastWords });
const inNode = (message: string, ...frames: readonly string[]) =>
  exit([message, ...frames.map((frame) => `    at ${frame}`), '', 'Node.js v22.1.0'].join('\n'));
const torn = (message: string, line = 12) =>
  inNode(
    `SyntaxError: ${message}`,
    'JSON.parse (<anonymous>)',
    `Log.load (/app/log.js:${line}:20)`,
    'main (/app/main.js:3:1)',
  );

it('one place is one crash, whatever its messages', () => {
  const crashes = ['Unexpected end of JSON input', 'Unterminated string in JSON at position 512'].map(
    (text) => torn(text),
  );
  expect(new Set(crashes.map((each) => crashSite(each)))).toEqual(
    new Set(['SyntaxError in Log.load (log.js:12)']),
  );
  expect(crashSite(torn('Unexpected end of JSON input', 30))).toBe('SyntaxError in Log.load (log.js:30)');
});

it('the place of a failure in a helper or a library is its caller', () => {
  const frames = [
    'parse (/app/node_modules/yaml/index.js:5:1)',
    'invariant (/app/util.js:2:9)',
    'Raft.vote (/app/raft.js:80:3)',
  ];
  expect(crashSite(inNode('Error: voted twice', ...frames))).toBe('Error in Raft.vote (raft.js:80)');
});

it('a crash without a frame of the store is named by its message', () => {
  const crash = inNode(
    'Error: read ECONNRESET',
    'TCP.onStreamRead (node:internal/stream_base_commons:217:20)',
  );
  expect(crashSite(crash)).toBe('Error: read ECONNRESET');
});

it('a panic in Go has its place in the goroutine that panicked', () => {
  const log = `panic: invalid character 'x' after object key

goroutine 7 [running]:
log.Panic({0xc00, 0x1})
\t/usr/lib/go-1.19/src/log/log.go:388 +0x65
example.com/kv/store.(*Log).load(0xc000012345)
\t/src/store/log.go:41 +0x1d

goroutine 1 [select]:
main.main()
\t/src/main.go:9 +0x2`;
  expect(crashSite(exit(log, 2))).toBe('panic in store.(*Log).load (log.go:41)');
});
