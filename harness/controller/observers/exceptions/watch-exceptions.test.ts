import { appendFileSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { History } from '../../../../checkers/history/history.ts';
import { isQuick } from '../../../../checkers/sample-size.fixture.ts';
import type { UnexpectedExit } from '../../../core/environment.ts';
import { faultBands } from '../../../nemesis/registry.ts';
import { checkExceptions } from '../../../verdict/checks/crashes/exceptions.ts';
import { judgedRun } from '../../../verdict/record/judged-run.ts';
import { ExceptionWatch } from './watch-exceptions.ts';

function watched(before: string, after: string, { exits = [] as UnexpectedExit[], call = 'kill' } = {}) {
  const directory = mkdtempSync(join(tmpdir(), 'faultline-exceptions-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const file = join(directory, 'log.txt');
  const watch = new ExceptionWatch([{ name: 'app', logFiles: [file] }], faultBands(['kill']));
  writeFileSync(file, `${before}\n`);
  watch.observe({ process: 'nemesis', type: 'info', f: call });
  appendFileSync(file, `${after}\n`);
  watch.observe({ process: 'nemesis', type: 'info', f: call });
  const reader = {
    listsOutage: (text: string) => text.includes('no leader'),
    mask: (text: string) => text.replaceAll('hunter2', '***'),
  };
  return watch
    .collect(reader, exits)
    .map(
      ({ kind, count, message, frames: [frame] }) =>
        `${count} ${kind} ${message} @ ${frame?.file}:${frame?.line}`,
    );
}

const python = (error: string, line = 12) =>
  `Traceback (most recent call last):
  File "/usr/lib/python3/dist-packages/flask/app.py", line 1820, in dispatch
    return view()
  File "/srv/app.py", line ${line}, in save
    db.save()
  File "/srv/.venv/lib/python3.11/site-packages/db/client.py", line 7, in save
    raise error
${error}`;

const java = `12:00:01 ERROR Orders - request failed
java.lang.IllegalStateException: cannot save
\tat org.springframework.jdbc.Template.run(Template.java:5) ~[spring.jar:6]
\tat shop.Orders.save(Orders.java:31) ~[app.jar:na]
\tat java.base/java.lang.Thread.run(Thread.java:833) ~[na:na]
\tSuppressed: java.io.IOException: close
\t\tat shop.Other.close(Other.java:2)
\t\t... 1 more
Caused by: org.postgresql.util.PSQLException: I/O error
\tat org.postgresql.Query.run(Query.java:9)
\t... 3 common frames omitted
Caused by: java.io.EOFException
\tat org.postgresql.Stream.read(Stream.java:4)
\t... 4 more`;

const node = `TypeError: rows is not iterable
    at parse (/srv/node_modules/pg/parse.js:1:2)
    at save (file:///srv/app.js:8:3)`;

it.each([
  [
    'Node.js in color',
    node.replaceAll(/^.+$/gm, '\x1b[31m$&\x1b[39m'),
    'bug TypeError: rows is not iterable @ /srv/app.js:8',
  ],
  ['Python', python("KeyError: 'id'"), "bug KeyError: 'id' @ /srv/app.py:12"],
  [
    'Python behind a prefix',
    `12:00:01 ${python('ValueError: bad')}`,
    'error ValueError: bad @ /srv/app.py:12',
  ],
  [
    'a Python chain',
    `${python('ConnectionResetError: reset', 3)}\n\nDuring handling of the above exception, another exception occurred:\n\n${python('NameError: x')}`,
    'bug NameError: x @ /srv/app.py:12',
  ],
  [
    'a Python thread',
    `Exception in thread relay:\n${python('ConnectionResetError: reset')}`,
    'dead-thread ConnectionResetError: reset @ /srv/app.py:12',
  ],
  ['a listed outage', python('ValueError: no leader'), 'outage ValueError: no leader @ /srv/app.py:12'],
  ['a secret', python('ValueError: app:hunter2@db'), 'error ValueError: app:***@db @ /srv/app.py:12'],
  [
    'Java',
    java,
    'outage java.lang.IllegalStateException: cannot save; Caused by: java.io.EOFException @ Orders.java:31',
  ],
  [
    'a cause from another thread',
    java.replace('\n\t... 4 more', ''),
    'outage java.lang.IllegalStateException: cannot save; Caused by: java.io.EOFException @ Orders.java:31',
  ],
  ['Node.js', node, 'bug TypeError: rows is not iterable @ /srv/app.js:8'],
  [
    'JSON',
    JSON.stringify({ level: 50, err: { stack: node } }),
    'bug TypeError: rows is not iterable @ /srv/app.js:8',
  ],
  [
    'Go',
    `2024/01/01 12:00:00 http: panic serving 10.0.0.1:4000: assignment to entry in nil map
goroutine 7 [running]:
net/http.(*conn).serve.func1()
\t/usr/lib/go-1.19/src/net/http/server.go:1850 +0xbf
panic({0x6, 0x7})
\t/usr/lib/go-1.19/src/runtime/panic.go:890 +0x262
main.save({0x1, 0x2}, 0xc0)
\t/srv/main.go:21 +0x1d
created by net/http.(*Server).Serve
\t/usr/lib/go-1.19/src/net/http/server.go:3102 +0x4db`,
    'bug panic: assignment to entry in nil map @ /srv/main.go:21',
  ],
  [
    'PHP',
    `PHP Fatal error:  Uncaught Error: Call to a member function get() on null in /srv/vendor/db/Pool.php:9
Stack trace:
#0 /srv/index.php(4): Pool->take()
#1 {main}
  thrown in /srv/vendor/db/Pool.php on line 9`,
    'bug Error: Call to a member function get() on null @ /srv/index.php:4',
  ],
  [
    'Ruby',
    "/srv/app.rb:3:in `save': undefined method `id' for nil (NoMethodError)\n\tfrom /srv/app.rb:9:in `<main>'",
    "bug NoMethodError: undefined method `id' for nil @ /srv/app.rb:3",
  ],
])('finds an exception among other lines: %s', (_, text, expected) => {
  expect(watched('listening', `GET /\n${text}\nGET /\n${text}\n${text}\nGET /`)).toEqual([`3 ${expected}`]);
});

it('leaves out what was logged before the fault, and everything without a fault', () => {
  const after = `${python("KeyError: 'b'")}\n${python("KeyError: 'c'", 20)}`;
  expect(watched(python("KeyError: 'a'"), after)).toEqual(["1 bug KeyError: 'c' @ /srv/app.py:20"]);
  expect(watched('', after, { call: 'phase' })).toEqual([]);
});

it('leaves the exception that ended a process to its exit', () => {
  const lastWords = python('ValueError: fatal', 20);
  const exits = [{ node: 'app', code: 1, signal: null, lastWords }];
  expect(watched('', `${python('ValueError: survived')}\n${lastWords}`, { exits })).toEqual([
    '1 error ValueError: survived @ /srv/app.py:12',
  ]);
});

it('leaves a Go panic to its exit', () => {
  const lastWords = 'panic: EOF\n\ngoroutine 7 [running]:\nmain.restore(0x20)\n\t/srv/main.go:40 +0x656';
  expect(watched('', lastWords)).toHaveLength(1);
  expect(watched('', lastWords, { exits: [{ node: 'app', code: 2, signal: null, lastWords }] })).toEqual([]);
});

it.skipIf(isQuick)(
  'counts exactly in a log of several chunks, and finds a rare bug among many outage errors',
  () => {
    const outages = Array.from({ length: 30 }, (_, i) => python('TimeoutError: timed out', 100 + i));
    const log = [
      ...outages,
      `${java}\n`.repeat(4_000),
      'GET /\n'.repeat(400_000),
      python('TypeError: rare'),
      'GET /',
    ];
    const found = watched('', log.join('\n'));
    expect(found).toContain('1 bug TypeError: rare @ /srv/app.py:12');
    expect(found).toHaveLength(21);
    expect(watched('', log.slice(30).join('\n')).map((each) => each.split(' ')[0])).toEqual(['4000', '1']);
  },
);

it('keeps a failed assertion that needed no fault, and no other such exception', () => {
  const before = [python('AssertionError: the index is stale'), python("KeyError: 'id'", 20)].join('\n');
  const assertion = 'assertion AssertionError: the index is stale @ /srv/app.py:12';
  expect(watched(before, before)).toEqual([`2 ${assertion}`]);
  expect(watched(before, '', { call: 'phase' })).toEqual([`1 ${assertion}`]);
});

/** `course` has the calls of the nemesis, a client's events, and `log` for the error. */
function violationsAfter(course: string, error = node, isPartial = false) {
  const directory = mkdtempSync(join(tmpdir(), 'faultline-exceptions-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const file = join(directory, 'log.txt');
  const plan = { nodes: ['app'], faults: faultBands(['kill']), environment: 'sim' };
  const watch = new ExceptionWatch([{ name: 'app', logFiles: [file] }], plan.faults);
  for (const step of course.split(' ')) {
    if (step === 'log') appendFileSync(file, `${error}\n`);
    else if (step === 'invoke' || step === 'ok') watch.observe({ process: 0, type: step, f: 'read' });
    else
      watch.observe({
        process: 'nemesis',
        type: 'info',
        f: step,
        value: { status: 'applied', evidence: {} },
      });
  }
  const loggedExceptions = watch.collect({ listsOutage: () => false, mask: String }, []);
  const { parts } = checkExceptions(
    judgedRun(plan, History.of([]), { exits: [], loggedExceptions }, isPartial),
  );
  return parts?.['exceptions']?.violations?.map(({ name }) => name) ?? [];
}

it('a programming error that began with a fault and outlasts the last heal is a violation', () => {
  const course = 'kill start invoke ok log';
  expect(violationsAfter(course)).toEqual(['TypeError in save (app.js:8)']);
  expect(violationsAfter(course, node, true)).toEqual([]);
  expect(violationsAfter(course, python('ValueError: bad'))).toEqual([]);
  expect(violationsAfter(course, node.replace('rows is not iterable', 'fetch failed'))).toEqual([]);
});

it.each([
  ['came before the first fault too', 'log kill start invoke ok log'],
  ['ended with the last heal', 'kill start invoke ok log kill log start invoke ok'],
  ['ended before the store served again', 'kill start invoke log ok'],
  ['followed only a call from before the heal', 'kill invoke start ok log invoke ok'],
])('a programming error that %s is no violation', (_, course) => {
  expect(violationsAfter(course)).toEqual([]);
});
