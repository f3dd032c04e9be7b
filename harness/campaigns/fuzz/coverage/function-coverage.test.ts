import * as v from 'valibot';
import { describe, expect, it } from 'vitest';
import { goFunctionName, nativeFunctionName } from '../../../core/function-names.ts';
import { coverageSentence } from '../reports/coverage-facts.ts';
import { functionCoverageShape, mergeCoverage, parseCoverage } from './function-coverage.ts';

describe('function names', () => {
  it.each([
    ['go.etcd.io/etcd/wal.(*WAL).cut', 'go.etcd.io/etcd/wal', 'WAL.cut'],
    ['go.etcd.io/etcd/wal.Repair.func1.2', 'go.etcd.io/etcd/wal', 'Repair'],
    ['gopkg.in/yaml%2ev2.Marshal', 'gopkg.in/yaml.v2', 'Marshal'],
    ['main.(*cache[go.shape.*a/b.T]).get-fm', 'main', 'cache.get'],
    ['main.init.0', 'main', 'init'],
  ])('Go: %s', (symbol, group, name) => {
    expect(goFunctionName(symbol)).toEqual({ group, name });
  });

  it.each([
    ['flushLog.part.0', { name: 'flushLog' }],
    ['flushLog.cold', undefined],
    ['_ZL7compacti', { name: 'compact' }],
    ['_ZNK7rocksdb6DBImpl3GetERKNS_5SliceE', { group: 'rocksdb::DBImpl', name: 'Get' }],
    ['_ZN4raft3LogD2Ev', { group: 'raft::Log', name: '~Log' }],
    ['_ZNSt6vectorIiSaIiEE9push_backERKi', undefined],
    ['_ZN4raft3log3Log6append17h0123456789abcdefE', { group: 'raft::log', name: 'Log::append' }],
    [
      '_ZN48_$LT$raft..log..Log$u20$as$u20$core..Default$GT$7default17h0123456789abcdefE',
      { group: 'raft::log', name: 'Log::default' },
    ],
    ['_ZN4core3fmt5write17h0123456789abcdefE', undefined],
    ['_RNvNtCs1a2B_4raft3log7compact', { group: 'raft::log', name: 'compact' }],
    ['_RNvMs_NtCs1a2B_4raft3logNtB4_3Log6append', { group: 'raft::log', name: 'Log::append' }],
  ])('C, C++ and Rust: %s', (symbol, expected) => {
    expect(nativeFunctionName(symbol)).toEqual(expected);
  });
});

describe('function coverage', () => {
  const file = (...lines: readonly string[]): string =>
    lines.map((line) => `${line.replaceAll(' ', '\t')}\n`).join('');
  const trial = (cut: 0 | 1, repair: 0 | 1) =>
    parseCoverage(
      file('executable db go 900', `${cut}  db/wal.cut`, `${repair}  db/wal.Repair`, '0  db/wal.Purge'),
    );

  it('misses a function only if every trial did', () => {
    expect(mergeCoverage([...trial(1, 0), ...trial(0, 1)])).toEqual([
      {
        name: 'db',
        source: 'go',
        groups: [{ name: 'db/wal', entered: ['Repair', 'cut'], missed: ['Purge'] }],
      },
    ]);
  });

  it.each([
    ['raft go 9 github.com/acme/db', 'github.com/acme/db/wal'],
    ['raft go 9 go.acme.io/db/server/v3', 'go.acme.io/db/wal/v3'],
    ['raft go 9 db', 'db/wal'],
    ['db-server go 9', 'github.com/acme/db/wal'],
  ])('counts only the project of %s', (header, own) => {
    const dependencies = ['0  github.com/acme/raft.Step', '0  github.com/acme/dbutil.Open'];
    const text = file(`executable ${header}`, '1  main.main', `1  ${own}.cut`, ...dependencies);
    expect(parseCoverage(text).map(coverageSentence).join()).toMatch(
      /^2 of 2 .* not counting its dependencies$/,
    );
  });

  it('keeps the module of a stored campaign through a merge', () => {
    const stored = [{ name: 'server', source: 'go', module: 'example.com/db', groups: [] }];
    expect(mergeCoverage(v.parse(functionCoverageShape, stored))).toEqual(stored);
  });

  it('gives a global C function a file only if its neighbors agree', () => {
    const [db] = parseCoverage(
      file('executable db symbols 9', '1 a.c one', '0  two', '1 a.c three', '0  four', '1 b.c five'),
    );
    expect(db?.groups).toEqual([
      { name: '(file unknown)', entered: [], missed: ['four'] },
      { name: 'a.c', entered: ['one', 'three'], missed: ['two'] },
      { name: 'b.c', entered: ['five'], missed: [] },
    ]);
  });

  it('leaves out the tools that start a store, and says why a store was not measured', () => {
    const text = file(
      'executable env none 5',
      'executable db none 900',
      'executable python3 interpreter 900',
    );
    expect(parseCoverage(text).map(coverageSentence)).toEqual([
      'not measured in db, which has no symbols; test a build that is not stripped',
      "not measured, because the store's code is interpreted by python3",
    ]);
  });
});
