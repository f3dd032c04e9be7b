import { expect, it } from 'vitest';
import { crashExcerpt, errorExcerpt, errorLine, saysPortIsTaken } from './process-log.ts';

it.each([
  ['', ''],
  ['serves\nfatal: the disk is on fire\n', 'fatal: the disk is on fire'],
  ['reads its settings\nthe end\n', 'the end'],
  ['FATAL: cannot open /etc/my.conf\n  ... 1 more', 'FATAL: cannot open /etc/my.conf'],
  ['ERROR: no folder for data\nERROR: exiting\nbye', 'ERROR: no folder for data'],
  // Node
  [
    'fatal: TypeError: no snapshot\n    at parse (file:///x.js:3:9)\n    at process.x (node:internal:95:5)',
    'fatal: TypeError: no snapshot',
  ],
  [
    'file:///x.js:1\nthrow new Error("no");\n^\n\nError: no\n    at file:///x.js:1:7\n\nNode.js v20.20.2\n',
    'Error: no',
  ],
  [
    "node:fs:573\n  return binding.open(\n                 ^\n\nError: ENOENT: no such file or directory, open '/x'\n    at Object.openSync (node:fs:573:18)\n  errno: -2,\n  code: 'ENOENT',\n}\n\nNode.js v20.20.2",
    "Error: ENOENT: no such file or directory, open '/x'",
  ],
  // Java
  [
    'INFO starting\nException in thread "main" java.lang.IllegalStateException: cannot start\n\tat Main.main(Main.java:5)\nCaused by: java.io.FileNotFoundException: /etc/my.conf (No such file or directory)\n\tat java.base/java.io.FileInputStream.open0(Native Method)\n\t... 1 more',
    'Exception in thread "main" java.lang.IllegalStateException: cannot start; Caused by: java.io.FileNotFoundException: /etc/my.conf (No such file or directory)',
  ],
  [
    'SLF4J: Failed to load class "org.slf4j.impl.StaticLoggerBinder".\nInvalid config, exiting abnormally',
    'Invalid config, exiting abnormally',
  ],
  // Python
  [
    'Traceback (most recent call last):\n  File "/x/store.py", line 3, in <module>\n    open("/etc/my.conf")\nFileNotFoundError: [Errno 2] No such file or directory: \'/etc/my.conf\'',
    "FileNotFoundError: [Errno 2] No such file or directory: '/etc/my.conf'; in <module> (store.py:3)",
  ],
  // Go
  [
    'panic: open /etc/my.conf: no such file or directory\n\ngoroutine 1 [running]:\nmain.main()\n\t/x/main.go:9 +0x45\nexit status 2',
    'panic: open /etc/my.conf: no such file or directory; in main.main',
  ],
  [
    '2026/01/02 03:04:05 serving\n2026/01/02 03:04:05 open /x: permission denied\nexit status 1',
    '2026/01/02 03:04:05 open /x: permission denied',
  ],
  // Rust
  [
    "thread 'main' panicked at src/main.rs:4:33:\nno config\nnote: run with `RUST_BACKTRACE=1` environment variable to display a backtrace",
    "thread 'main' panicked at src/main.rs:4:33: no config",
  ],
  // Tarantool
  [
    "ER_CFG: Incorrect value for option 'x': unexpected option\nfatal error, exiting the event loop",
    "ER_CFG: Incorrect value for option 'x': unexpected option",
  ],
  // PostgreSQL
  [
    'LOG:  starting PostgreSQL 15.5\nFATAL:  data directory "/x" has invalid permissions\nDETAIL:  Permissions should be u=rwx (0700).\nLOG:  database system is shut down',
    'FATAL:  data directory "/x" has invalid permissions',
  ],
])('of %j it is %j', (text, line) => {
  expect(errorLine(text)).toBe(line);
});

it.each([
  [
    'Server 7.0 crashed by signal: 11, si_code: 1\nAccessing address: 0x0\nserver(applyEntry+0x1f)[0x55d0]\nserver(tick+0x2)[0x55e0]',
    'Server 7.0 crashed by signal: 11, si_code: 1; in applyEntry < tick',
  ],
  ['!!!!!!!!\nRAFT PANIC\n!!!!!!!!\n\nthe log has a gap at 17', 'RAFT PANIC the log has a gap at 17'],
  [
    "=== ASSERTION FAILED ===\n==> db.c:9 'n > 0' is not true\nServer crashed by signal: 6",
    "ASSERTION FAILED: db.c:9 'n > 0' is not true",
  ],
  ['panic: index out of range\n\ngoroutine 1 [running]:', 'panic: index out of range'],
])('finds the reason at the top of the long crash report %j', (report, line) => {
  const log = `${'serving\n'.repeat(500)}${report}\n${'a register dump\n'.repeat(500)}If the error persists, test your RAM.`;
  expect(errorLine(crashExcerpt(log))).toBe(line);
});

it('shows the lines around an error', () => {
  const log = [
    'start 1',
    'start 2',
    'reads my.conf',
    '',
    'FATAL: port 99999',
    'DETAIL: below 65536',
    'a',
    'b',
    'c',
  ];
  expect(errorExcerpt(log.join('\n'))).toEqual([
    'start 2',
    'reads my.conf',
    'FATAL: port 99999',
    'DETAIL: below 65536',
    'a',
    'b',
  ]);
});

it.each([
  ['Error: listen EADDRINUSE: address already in use 127.0.0.1:1234', true],
  ['listen tcp 127.0.0.1:1234: bind: address already in use', true],
  ['OSError: [Errno 98] Address already in use', true],
  ['Os { code: 98, kind: AddrInUse, message: "Address already in use" }', true],
  ['java.net.BindException: Address already in use (Bind failed)', true],
  ['LOG:  could not bind IPv4 address "127.0.0.1": Address already in use\nFATAL:  no sockets', true],
  ['{error,eaddrinuse}', true],
  ['Web server failed to start. Port 8080 was already in use.', true],
  ['Error: connect ECONNREFUSED 127.0.0.1:1234', false],
])('%j says that the port is taken: %j', (text, isTaken) => {
  expect(saysPortIsTaken(text)).toBe(isTaken);
});
