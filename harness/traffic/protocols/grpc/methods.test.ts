import { mkdirSync, mkdtempSync, rmSync, symlinkSync, truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { findMethod } from './methods.ts';
import { maxFileBytes, searchProtoFiles } from './proto-search.ts';
import { decodeProtobuf } from './protobuf.ts';

type Files = Readonly<Record<string, string>>;

function directoryWith(files: Files): string {
  const directory = mkdtempSync(join(tmpdir(), 'faultline-proto-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(directory, name)), { recursive: true });
    writeFileSync(join(directory, name), text);
  }
  return directory;
}

/** By default, the request's first field is 7. */
function read(files: Files, named?: readonly string[], bytes = Buffer.of(8, 7)): unknown {
  const directory = directoryWith(files);
  const protoFiles = named?.map((name) => join(directory, name));
  const method = findMethod({ directories: [directory], protoFiles }, '/a.b.Raft/Vote');
  return 'seen' in method ? method.seen : decodeProtobuf(bytes, method.caller.type);
}

const proto = (...parts: string[]): string => ['syntax = "proto3"; package a.b;', ...parts].join('\n');
const service = '// The service\nservice Raft { rpc Vote(Args) returns (Args); }';
const args = 'message Args { uint64 term = 1; }';
const oldArgs = 'message Args { uint64 index = 1; }';
const [current, old] = [proto(service, args), proto(service, oldArgs)];
const importing = (name: string): string => proto(`import "${name}";`, service);

test.each<[string, Files]>([
  ['a file of 2 MB', { 'r.proto': current + '\n// a line'.repeat(200_000) }],
  ['a byte order mark', { 'r.proto': `\uFEFF${current}` }],
  [
    'copies with other options',
    { 'a/r.proto': current, 'b/r.proto': proto('option go_package = "x";', args, service) },
  ],
  [
    'unrelated files',
    { 'r.proto': current, 'broken.proto': 'service Other {', 'other.proto': proto(oldArgs) },
  ],
  [
    'the same service in another package',
    { 'r.proto': current, 'c.proto': old.replace('a.b', 'c'), 'broken.proto': 'package d; service Raft {' },
  ],
  [
    'old versions in skipped directories',
    { 'r.proto': current, 'node_modules/r.proto': old, '.git/r.proto': old, 'faultline-runs/r.proto': old },
  ],
  [
    'an import by module path',
    {
      'r.proto': importing('example.com/x/pb/t.proto'),
      'pb/t.proto': proto(args),
      'old/t.proto': proto(oldArgs),
    },
  ],
  [
    'an import beside its user',
    { 'a/r.proto': importing('t.proto'), 'a/t.proto': proto(args), 'b/t.proto': proto(oldArgs) },
  ],
  [
    'an import from an outer package',
    { 'r.proto': importing('t.proto'), 't.proto': proto(args).replace('a.b', 'a') },
  ],
  [
    'a cycle of imports',
    { 'r.proto': importing('t.proto'), 't.proto': proto('import public "r.proto";', args) },
  ],
  [
    'options from missing imports',
    {
      'r.proto': proto(
        'import "gogoproto/gogo.proto"; import "google/protobuf/descriptor.proto";',
        'option (gogoproto.sizer_all) = true;',
        'extend google.protobuf.FieldOptions { string note = 50000; }',
        'message Args { uint64 term = 1 [(gogoproto.nullable) = false]; }',
        service,
      ),
    },
  ],
  ['an edition', { 'r.proto': current.replace('syntax = "proto3"', 'edition = "2023"') }],
])('reads a project with %s', (_, files) => {
  expect(read(files)).toEqual({ term: 7 });
});

test.each<[string, Files, string[], string]>([
  [
    'a message',
    { 'a.proto': old, 'b.proto': current },
    ['b.proto'],
    'a.proto and b.proto define Args differently',
  ],
  [
    'a method',
    { 'a.proto': current.replace('(Args', '(stream Args'), 'b.proto': current },
    ['b.proto'],
    'define Vote differently',
  ],
  [
    'an import',
    { 'r.proto': importing('t.proto'), 'a/t.proto': proto(oldArgs), 'b/t.proto': proto(args) },
    ['r.proto', 'b/t.proto'],
    'a/t.proto and b/t.proto',
  ],
  [
    'a file, one of them broken',
    { 'a.proto': `${old} }`, 'b.proto': current },
    ['b.proto'],
    'a.proto cannot be parsed',
  ],
])('only protoFiles decides between two versions of %s', (_, files, named, seen) => {
  expect(read(files)).toContain(seen);
  expect(read(files, named)).toEqual({ term: 7 });
});

test('versions must also agree on inner types', () => {
  const version = (values: string): string =>
    proto(service, `message Args { Args next = 2; Kind kind = 1; enum Kind { ${values} } }`);
  expect(read({ 'a.proto': version('A = 0; B = 1;'), 'b.proto': version('B = 0; A = 1;') })).toContain(
    'define Kind differently',
  );
});

test('a named file finds its imports in a skipped directory', () => {
  const files = {
    'node_modules/x/pb/r.proto': importing('pb/t.proto'),
    'node_modules/x/pb/t.proto': proto(args),
  };
  expect(read(files, ['node_modules/x/pb/r.proto'])).toEqual({ term: 7 });
});

test('a missing type matters only when it is sent', () => {
  const files = {
    'r.proto': proto(
      'import "google/protobuf/timestamp.proto";',
      service,
      'message Args { .google.protobuf.Timestamp at = 1; x.Trace trace = 2; }',
    ),
  };
  expect(read(files, undefined, Buffer.of(10, 2, 8, 7))).toEqual({
    at: { seconds: 7, nanos: 0 },
    trace: null,
  });
  expect(() => read(files, undefined, Buffer.of(18, 0))).toThrow('the type x.Trace');
});

test("uses proto2's defaults, and skips extensions", () => {
  const text = `package a.b; ${service} enum Kind { A = 1; B = 2; }
    message Args {
      extensions 1 to 2;
      optional int64 index = 3 [default = -1]; optional bytes data = 4 [default = "abc"];
      optional Kind first = 5; optional Kind second = 6 [default = B];
    }`;
  expect(read({ 'r.proto': text })).toEqual({ index: -1, data: btoa('abc'), first: 'A', second: 'B' });
});

test('the files of a project are read once', () => {
  const directory = directoryWith({ 'r.proto': current });
  const project = { directories: [directory] };
  const method = findMethod(project, '/a.b.Raft/Vote');
  rmSync(join(directory, 'r.proto'));
  expect(findMethod(project, '/a.b.Raft/Vote')).toBe(method);
});

test('the search is sorted and bounded, and visits each directory once', () => {
  const directory = directoryWith({ 'z.proto': '', 'a/b.proto': '' });
  symlinkSync(directory, join(directory, 'loop'));
  const roots = [directory, join(directory, 'a'), join(directory, 'absent')];
  expect(searchProtoFiles(roots, 4).paths).toEqual([
    join(directory, 'a/b.proto'),
    join(directory, 'z.proto'),
  ]);
  expect(searchProtoFiles(roots, 3).isComplete).toBe(false);
});

test('names a file in protoFiles that does not exist', () => {
  expect(read({ 'raft.proto': current }, ['rafft.proto'])).toContain('rafft.proto is not a readable file');
});

test('names a file that it could not read, if no other has the service', () => {
  const directory = directoryWith({ 'huge.proto': current });
  truncateSync(join(directory, 'huge.proto'), maxFileBytes + 1);
  const find = () => findMethod({ directories: [directory] }, '/a.b.Raft/Vote');
  expect(find()).toHaveProperty(
    'seen',
    'gRPC calls, but huge.proto is not a readable file of at most 64 MiB',
  );
  writeFileSync(join(directory, 'r.proto'), current);
  expect(find()).toHaveProperty('caller');
});
