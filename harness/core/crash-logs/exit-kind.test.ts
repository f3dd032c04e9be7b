import { expect, it } from 'vitest';
import { exitKind, isPlainStop } from './exit-kind.ts';

const node = (error: string, frame = 'at handle (/srv/app.js:3:9)') =>
  `/srv/app.js:3\n  throw error;\n  ^\n\n${error}\n    ${frame}\n\nNode.js v20.20.2`;
const python = (error: string, first = '<module>') =>
  `Traceback (most recent call last):\n  File "/srv/app.py", line 9, in ${first}\n    main()\n${error}`;
const whileHandling = (first: string, last: string) =>
  `${python(first)}\n\nDuring handling of the above exception, another exception occurred:\n\n${python(last)}`;
const java = (error: string) => `Exception in thread "main" ${error}\n\tat shop.Main.main(Main.java:7)`;
const go = (message: string) =>
  `panic: ${message}\n\ngoroutine 1 [running]:\nmain.main()\n\t/src/main.go:7 +0x1d`;
const rust = (message: string) =>
  `thread 'main' panicked at src/main.rs:4:5:\n${message}\nnote: run with \`RUST_BACKTRACE=1\` environment variable`;

it.each([
  ['bug', 'SIGSEGV', 'connection refused'],
  ['bug', 139, ''],
  ['bug', 1, node("TypeError: Cannot read properties of undefined (reading 'timeout')")],
  ['bug', 1, 'TypeError: reply.rows is not iterable\n    at main (/srv/app.js:3:9)'],
  ['bug', 1, python("KeyError: 'connection refused'")],
  ['bug', 1, java('java.lang.NullPointerException')],
  ['bug', 2, go('runtime error: invalid memory address or nil pointer dereference')],
  ['bug', 101, rust('called `Option::unwrap()` on a `None` value')],
  ['bug', 'SIGABRT', 'free(): invalid pointer'],
  [
    'bug',
    'SIGABRT',
    'Unhandled exception. System.NullReferenceException: Object reference not set\n   at Shop.Main()',
  ],
  [
    'bug',
    1,
    "app.rb:3:in `run': undefined method `rows' for nil (NoMethodError)\n\tfrom app.rb:9:in `<main>'",
  ],
  ['abort', 'SIGABRT', "server: log.c:9: append: Assertion `!timed_out' failed."],
  ['abort', 1, node('AssertionError [ERR_ASSERTION]: the connection was closed twice')],
  ['abort', 2, go('the index is damaged')],
  ['abort', 1, 'starting\nPANIC: cannot find the checkpoint'],
  ['abort', 'SIGKILL', 'connection refused'],
  ['error', 1, node('ReplyError: NOSCRIPT No matching script.', 'at Socket._onTimeout (node:net:590:8)')],
  ['error', 1, python('ValueError: the journal has a bad checksum')],
  ['error', 1, java('java.lang.IllegalStateException: two leaders')],
  ['outage', 1, node('Error: connect ECONNREFUSED 10.0.0.2:5432')],
  ['outage', 1, node('TypeError: fetch failed')],
  ['outage', 1, node('error: terminating connection due to administrator command')],
  ['outage', 1, python('ConnectionResetError: [Errno 104] Connection reset by peer')],
  ['outage', 1, java('java.net.ConnectException')],
  ['outage', 2, go('dial tcp 10.0.0.2:5432: connect: connection refused')],
  [
    'outage',
    101,
    rust('called `Result::unwrap()` on an `Err` value: Os { code: 111, kind: ConnectionRefused }'),
  ],
  [
    'outage',
    'SIGABRT',
    "terminate called after throwing an instance of 'std::system_error'\n  what():  Connection refused",
  ],
  ['bug', 1, python("KeyError: 'id'\nUnclosed client session\nclient_session: <ClientSession>")],
  ['abort', 1, python('AssertionError: two owners:\nw-1\nw-2')],
  [
    'error',
    1,
    python('psycopg.errors.UniqueViolation: duplicate key\nDETAIL:  Key (id)=(1) already exists.'),
  ],
  [
    'error',
    1,
    node(
      'AxiosError: Request failed with status code 400',
      'at f (/a.js:1:1) {\n      clarifyTimeoutError: false\n}',
    ),
  ],
  ['abort', 2, go('invariant broken: lease 7 timed out twice')],
  ['abort', 'SIGABRT', go('connection refused')],
  ['outage', 1, python('httpx.ReadTimeout')],
  ['outage', 1, python('psycopg2.InterfaceError: connection already closed')],
  ['outage', 2, go('EOF')],
  ['outage', 1, whileHandling('ConnectionRefusedError: [Errno 111]', 'RuntimeError: no database')],
  ['outage', 1, whileHandling("KeyError: 'pool'", 'ConnectionRefusedError: [Errno 111]')],
  ['error', 1, whileHandling('ConnectionRefusedError: [Errno 111]', 'NoScriptError: No matching script')],
  ['exit', 1, 'giving up'],
  ['exit', 0, ''],
  ['exit', 1, 'continuing without metrics: AssertionError: METRICS_URL is not set\nlost the database'],
  ['exit', 1, 'PANIC recovered: bad request\nlost the database'],
  ['exit', 1, `${go('recovered in a handler')}\nlost the database`],
  ['exit', 1, 'ReplyError: NOSCRIPT No matching script.\n    at main (/srv/app.js:3:9)'],
  ['exit', 1, python('ValueError: bad reply', 'main')],
])('%s: %s after %j', (kind, how, lastWords) => {
  const status = typeof how === 'string' ? { code: null, signal: how } : { code: how, signal: null };
  expect(exitKind({ ...status, lastWords })).toBe(kind);
});

it.each([
  [0, null, true],
  [143, null, true],
  [null, 'SIGKILL', true],
  [1, null, false],
  [null, 'SIGSEGV', false],
])('after SIGTERM, code %s and signal %s is a plain stop: %s', (code, signal, isPlain) => {
  expect(isPlainStop({ code, signal })).toBe(isPlain);
});
