import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { crashSite, describeCrash, exceptionOf } from './crash-site.ts';
import { crashExcerpt } from './process-log.ts';

/** Real output of small programs and of Redis 7.0. Most of them log an unrelated error before they crash. */
const recorded = (name: string): string =>
  readFileSync(new URL(`testdata/crashes/${name}.txt`, import.meta.url), 'utf8');

const abort = (log: string) => ({ code: null, signal: 'SIGABRT', lastWords: crashExcerpt(log) });
const exit = (lastWords: string) => ({ code: 1, signal: null, lastWords });

it.each([
  ['c-assert', "store: a.c:5: applyEntry: Assertion `index <= commit' failed."],
  ['c-musl', 'Assertion failed: index <= commit (a.c: applyEntry: 5)'],
  ['c-free', 'free(): double free detected in tcache 2'],
  ['c-asan', 'ERROR: AddressSanitizer: attempting double-free on 0x602000000010 in thread T0; in main'],
  ['cpp', "terminate called after throwing an instance of 'std::out_of_range' what():  no entry at index 17"],
  ['go-index', 'panic: runtime error: index out of range [5] with length 3; in main.(*Raft).apply'],
  ['go-nil', 'panic: runtime error: invalid memory address or nil pointer dereference; in main.(*Raft).step'],
  [
    'go-panic',
    'panic: tocommit(17) is out of range [lastIndex(3)]. Was the raft log corrupted, truncated, or lost?; in main.main',
  ],
  ['go-deadlock', 'fatal error: all goroutines are asleep - deadlock!; in main.main'],
  [
    'rust-eq',
    "thread 'main' (31560) panicked at main.rs:2:15: assertion `left == right` failed: terms differ",
  ],
  [
    'rust-unwrap',
    'thread \'main\' (31561) panicked at main.rs:3:76: called `Result::unwrap()` on an `Err` value: Os { code: 2, kind: NotFound, message: "No such file or directory" }',
  ],
  [
    'java',
    'Exception in thread "main" java.lang.IllegalStateException: cannot recover; Caused by: java.lang.IllegalArgumentException: epoch 4 is older than 5; in Store.load(Store.java:1)',
  ],
  ['java-segv', 'JVM crash: SIGSEGV (0xb); in Unsafe_PutLong'],
  ['python-assert', 'AssertionError; in apply (store.py:5)'],
  ['python-chain', 'RuntimeError: the state file has no term; in recover (store.py:8)'],
  ['python-segv', 'Fatal Python error: Segmentation fault; in string_at (__init__.py:519)'],
  ['redis-assert', "ASSERTION FAILED: debug.c:530 '1 == 2' is not true"],
  ['redis-panic', 'Guru Meditation: DEBUG PANIC called at Unix time 1798312375 #debug.c:510'],
  [
    'redis-segfault',
    'Redis 7.0.15 crashed by signal: 11, si_code: 2; in debugCommand < call < processCommand',
  ],
  ['redis-abort', "redis-server: plug.c:2: RedisModule_OnLoad: Assertion `index <= commit' failed."],
])('quotes the decisive line of %s', (name, line) => {
  expect(describeCrash(abort(recorded(name)))).toBe(`crashed with SIGABRT: ${line}`);
});

it('finds the assertion above a long report', () => {
  const log = `${'serving\n'.repeat(500)}${recorded('redis-abort')}${'a register dump\n'.repeat(500)}`;
  expect(describeCrash(abort(log))).toContain("Assertion `index <= commit' failed.");
});

it('does not blame an earlier error for a signal', () => {
  const crash = { code: null, signal: 'SIGSEGV', lastWords: recorded('c-segv') };
  expect(describeCrash(crash)).toBe('crashed with SIGSEGV; its log ends with: serving');
  expect(crashSite(crash)).toBe('SIGSEGV');
});

it.each([
  ['2026/01/02 03:04:05 ERROR: n2 is down\n2026/01/02 03:04:06 wal: bad magic', 'wal: bad magic'],
  ['FATAL:  no WAL segment\nDETAIL:  none\nLOG:  database system is shut down', 'FATAL:  no WAL segment'],
  ['ERROR: cannot open the log\nsee the manual\nexiting', 'ERROR: cannot open the log'],
  ['{"level":"error","msg":"lost n2"}\n{"level":"fatal","msg":"no log"}', '{"level":"fatal","msg":"no log"}'],
])('explains the exit after %j', (log, line) => {
  expect(describeCrash(exit(log))).toBe(`crashed with exit code 1: ${line}`);
});

it.each([
  [
    "thread 'a-1' (7) panicked at src/log.rs:4:3:\nn1 has no entry 17",
    "thread 'b' (9) panicked at src/log.rs:4:3:\nn2 has no entry 230",
  ],
  [
    '31:M 26 Dec 2026 19:12:55.546 # PANIC: 0x7f3a is dirty',
    '7:S 1 Jan 2027 01:02:03.004 # PANIC: 0xdeadbeef is dirty',
  ],
  [
    'fatal: open /tmp/a/n1/db: 8e9e05c52164694d is gone',
    'fatal: open /var/b/c/n2/db: 91bc3c398fb3c146 is gone',
  ],
])('gives one site to %j and %j', (first, second) => {
  const nodes = ['n1', 'n2'];
  expect(crashSite(exit(first), nodes)).toBe(crashSite(exit(second), nodes));
});

it('gives different sites to different source lines and functions', () => {
  const sites = [
    recorded('rust-unwrap'),
    recorded('rust-unwrap').replace('main.rs:3', 'main.rs:9'),
    recorded('go-nil'),
    recorded('go-nil').replace('.step', '.tick'),
  ].map((log) => crashSite(abort(log)));
  expect(new Set(sites).size).toBe(4);
});

it('quotes the fatal line, and not the routine ones that other threads log after it', () => {
  const log = '[error] Unrecoverable error, aborting now\n[info] 0 already expired\n';
  for (const ended of [exit(log), abort(log)])
    expect(describeCrash(ended)).toMatch(/: \[error\] Unrecoverable error, aborting now$/);
  expect(describeCrash(exit('cannot open the log\n[info] 0 already expired'))).toMatch(
    /: cannot open the log$/,
  );
});

it.each([
  ['python-group', 'KeyError in metrics (store.py:3)'],
  ['python-group-nested', 'ValueError in ledger (store.py:8)'],
  ['python-group-unraised', 'OSError in <module> (store.py:19)'],
])('names %s after its first leaf exception', (name, site) => {
  const deep = recorded(name).replaceAll(/^ +\| +File .*\n/gm, (frame) => frame.repeat(40));
  for (const log of [recorded(name), deep, `${recorded(name)}shutting down\n`.replaceAll('\n', '\r\n')])
    expect(crashSite(exit(crashExcerpt(log)))).toBe(site);
  expect(exceptionOf(exit(`${recorded(name)}wal: bad magic\n`))).toBeUndefined();
});
