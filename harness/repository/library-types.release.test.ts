// What an editor and the compiler say about programs that use the package's declarations.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import ts from 'typescript-6';
import { describe, expect, it } from 'vitest';
import { nameLists } from '../cli/help/listed-names.ts';
import { root } from './documents.fixture.ts';

const file = join(root, 'program.mts');
const imports =
  "import { type Adapter, defineAdapter, defineConfig, type PinnedAdapter, run, type Store, type StoreNode, type StoreRole, storeSystem, type TestConfig } from 'faultline';\n";
let text = '';

const service = ts.createLanguageService({
  ...ts.sys,
  useCaseSensitiveFileNames: () => true,
  getCompilationSettings: () => ({
    strict: true,
    skipLibCheck: true,
    module: ts.ModuleKind.NodeNext,
    target: ts.ScriptTarget.ES2022,
    types: ['node'],
  }),
  getCurrentDirectory: () => root,
  getDefaultLibFileName: ts.getDefaultLibFilePath,
  getScriptFileNames: () => [file],
  getScriptVersion: (name) => (name === file ? text : ''),
  getScriptSnapshot: (name) =>
    ts.ScriptSnapshot.fromString(name === file ? text : (ts.sys.readFile(name) ?? '')),
});

function errorsOf(code: string): readonly string[] {
  expect(existsSync(join(root, 'dist/harness/library.d.ts')), 'npm run build -- --types').toBe(true);
  text = imports + code;
  return service
    .getSemanticDiagnostics(file)
    .map(({ messageText }) => ts.flattenDiagnosticMessageText(messageText, '\n'));
}

const adapter = (members: string, typeArguments = ''): string =>
  `defineAdapter${typeArguments}({ name: 'kv', ${members} })`;

const fields = `fixedPrimary: true, start: ({ name }) => [name],
  roles: { db: { own: 1, protoFiles: ['raft.proto'], start: ({ name }) => [name] } },
  faults: { flush: { about: '', own: 1, start: ({ name }) => name, stop() {} } }`;

describe('an editor', { timeout: 300_000 }, () => {
  it.each([
    ['faults', "run({ workload: 'set', nemesis: ['|'] })"],
    ['faults', "defineConfig({ tests: { a: { nemesis: ['|'] } } })"],
    ['faults', "defineConfig({ fuzz: { except: ['|'] } })"],
    ['faults', "defineConfig({ tests: {}, requiredFaults: ['|'] })"],
    ['environments', "run({ workload: 'set', environment: '|' })"],
    ['environments', "defineConfig({ tests: { a: { environment: '|' } } })"],
    ['workloads', "run({ workload: '|' })"],
    ['workloads', "defineConfig({ tests: { a: { workload: ['|'] } } })"],
  ] as const)('offers the %s of harness/api/names.ts in %s', (list, code) => {
    text = imports + code.replace('|', '');
    const offered = service.getCompletionsAtPosition(file, imports.length + code.indexOf('|'), {});
    expect(offered?.entries.map(({ name }) => name).toSorted()).toEqual(
      nameLists[list].entries.map(({ name }) => name).toSorted(),
    );
  });
});

describe('the compiler', { timeout: 300_000 }, () => {
  it.each([
    ["defineConfig({ tests: { a: { timeLimit: '20s' } } })", /'timeLimit' does not exist/],
    ['defineConfig({ tests: { a: { nodes: true } } })', /'true' is not assignable/],
    ["defineConfig({ workload: 'set', timeLimit: 1 })", /'timeLimit' does not exist/],
    [`defineConfig({ workload: 'set', system: ${adapter('')}, nodes: true })`, /'true' is not assignable/],
    [`defineConfig({ workload: 'set', system: ${adapter('')}, nods: 1 })`, /'nods' does not exist/],
    [`run({ workload: 'set', system: ${adapter('')}, nodes: true })`, /'true' is not assignable/],
    ['defineConfig({ tests: {}, timeLimitMs: 1 })', /timeLimitMs/],
    ["run({ workload: 'set', nemesis: 'kill' })", /'string' is not assignable/],
    ["run({ workload: 'set', system: { name: 'kv' } })", /system|System/],
    [adapter('strat: () => []'), /'strat' does not exist/],
    [adapter('fixedPrimry: true'), /'fixedPrimry' does not exist/],
    [adapter("fixedPrimary: 'yes'"), /'string' is not assignable/],
  ])('gives one error for %s', (code, error) => {
    expect(errorsOf(code)).toEqual([expect.stringMatching(error)]);
  });

  it.each([
    "declare const name: string; run({ workload: name, environment: name, nemesis: [name, 'kill:leader'] })",
    `run({ workload: 'set', system: ${adapter('connect: () => 1, start: () => []')} })`,
    `run(defineConfig({ workload: 'set', system: ${adapter('start: () => []')} }))`,
    `run({ workload: 'set', system: { ...storeSystem(${adapter('')}), openClient: (node) => Promise.reject(node.name) } })`,
    "const config: TestConfig = defineConfig({ workload: 'set' }); const faults: readonly string[] | undefined = config.nemesis",
    adapter("ports: ['admin'], start: ({ listen, ports }) => [listen.admin, listen.peer, ports.client]"),
    adapter('settings: { size: [1] }, start: ({ settings }) => [`${settings.size}`]'),
    adapter("ports: ['shard0'], start: ({ listen }) => [0].map((i) => `${listen[`shard${i}`]}`)"),
    adapter("ports: ['admin'], start: ({ listen }) => ['kv', ...Object.values({ ...listen })]"),
    adapter(
      'start: ({ settings, listen }) => Object.keys(settings).map((key) => `${settings[key]}${listen[key]}`)',
    ),
    adapter(
      'start: ({ settings, listen }) => [...Object.values(listen), ...Object.entries(settings).map(([k, v]) => `${k}=${v}`)]',
    ),
    adapter(
      "roles: { db: { ports: ['admin'], start: ({ name }) => [name] } }, start: ({ listen }) => [listen.admin]",
    ),
    adapter("compose: 'compose.yaml', connect: ({ ports }) => `${ports.admin}`"),
    adapter(
      "ports: ['admin'], settings: { size: [1] }, start: (node) => [node.listen.admin, `${node.settings.size}`]",
      '<StoreNode>',
    ),
    adapter('connect: ({ url }) => ({ address: url }), read: ({ address }) => address.length'),
    adapter('start() { return [this.name]; }'),
    adapter("own: { flags: ['-v'] }, start() { return this.own.flags; }"),
    adapter('start() { return [(this as Adapter & { binary: string }).binary]; }'),
    adapter(fields),
    "const kv: Store = { name: 'kv', faultline: '1.0', own: { flags: ['-v'] }, delete: true, start() { return this.own.flags; } }",
    adapter('start: ({ role, roles }) => [role, `${roles.db?.[0]?.client}`]'),
    adapter('connect: () => ({ n: 1 }), delete: ({ n }, key) => n + key.length'),
    adapter('delete: ({ url }, key, signal) => fetch(url + key, { signal })'),
    adapter('maxValueBytes: 9, write: (_node, _key, value: number | string) => value'),
    `storeSystem({ name: 'kv', ${fields} })`,
    `const kv: PinnedAdapter = { name: 'kv', ${fields} }; run({ workload: 'set', system: kv }); defineAdapter(kv)`,
    "class Kv implements Store, Adapter, StoreRole { own = { flags: ['-v'] }; name = 'kv'; start() { return this.own.flags; } } storeSystem(new Kv())",
    adapter(
      "async leads(node, signal) { return (await this.status?.(node, signal))?.role === 'leader'; }, connect: () => ({ n: 1 }), read: ({ n }) => n",
    ),
    adapter('connect() { return { n: this.name.length }; }, read: ({ n }) => n'),
    'const logged: typeof run = (config, options) => { console.log(config.workload, options?.signal); return run(config, options); }',
    'const seeded: typeof run = async (config) => await run({ ...config, seed: 1 })',
    'const same: typeof run = (...args) => run(...args)',
    'const same: typeof run = (...args: Parameters<typeof run>): ReturnType<typeof run> => run(...args)',
    'const same: typeof defineAdapter = (given) => defineAdapter(given)',
    "declare const system: Adapter; const config: Parameters<typeof run>[0] = { workload: 'set', system }; run.call(undefined, config)",
    `declare const ports: string[]; ${adapter('ports, start: ({ listen }) => [listen.admin]')}`,
    `declare const words: (node: StoreNode) => string[]; ${adapter('start: (node) => words(node), logFiles: words')}`,
    `declare const base: Adapter; ${adapter('').replace("name: 'kv',", '...base, start: ({ listen, settings }) => [listen.admin, `${settings.size}`]')}`,
    'function again<C, S>(given: Adapter<C, S>): Adapter<C, S> { return defineAdapter(given); }',
  ])('accepts %s', (code) => {
    expect(errorsOf(code)).toEqual([]);
  });
});
