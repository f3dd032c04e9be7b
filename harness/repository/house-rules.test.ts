// The house rules that a compiler cannot hold: who imports whom, how files are named, what production code leaves out.

import { readdirSync, readFileSync } from 'node:fs';
import { basename, dirname, join, posix, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseSync } from 'rolldown/utils';
import { describe, expect, it } from 'vitest';
import { sourceFiles } from '../simulator/compile-simulator.ts';

const root = fileURLToPath(new URL('../..', import.meta.url));
const directories = ['harness', 'cluster', 'checkers', 'workloads', 'reports', 'docker'];

/** From below. Imports go down; directories on one floor do not know each other. */
const floors = [
  ['cluster/built-in/raft/'],
  ['checkers/'],
  // The public types refer to these classes.
  ['harness/core/errors.ts', 'harness/core/random.ts'],
  ['harness/api/'],
  ['harness/core/'],
  ['harness/generator/', 'harness/traffic/'],
  ['harness/facts/'],
  ['harness/nemesis/', 'harness/stored/'],
  ['harness/verdict/', 'harness/scenario/'],
  ['harness/run-directory/'],
  ['harness/network/'],
  ['docker/'],
  ['harness/environments/', 'harness/simulator/'],
  ['harness/controller/'],
  ['workloads/', 'reports/', 'cluster/'],
  ['harness/plan/'],
  ['harness/check/', 'harness/doctor/', 'harness/templates/', 'harness/terminal/'],
  ['harness/campaigns/'],
  ['harness/serve/'],
  ['harness/cli/'],
  ['harness/'],
  ['harness/bench/', 'harness/repository/'],
];

function sources(directory: string): string[] {
  return readdirSync(join(root, directory), { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile() && entry.name.endsWith('.ts') && !entry.parentPath.includes('testdata'))
    .map((entry) => relative(root, join(entry.parentPath, entry.name)));
}

function importsOf(file: string): string[] {
  const text = readFileSync(join(root, file), 'utf8');
  const found = text.matchAll(
    /(?:^|\n)\s*(?:import|export)\s(?:[^'";]*?from\s*)?'(\.[^']+)'|import\(\s*'(\.[^']+)'\s*\)/g,
  );
  return [...found].map((match) => posix.normalize(posix.join(dirname(file), match[1] ?? match[2] ?? '')));
}

function floorOf(file: string): { height: number; directory: string } {
  const enclosing = floors.flat().filter((directory) => file.startsWith(directory));
  const [directory = ''] = enclosing.toSorted((a, b) => b.length - a.length);
  return { height: floors.findIndex((floor) => floor.includes(directory)), directory };
}

function goesDown(file: string, target: string): boolean {
  const [from, to] = [floorOf(file), floorOf(target)];
  return to.directory === from.directory || to.height < from.height;
}

const all = directories.flatMap(sources);
const production = all.filter((file) => !/\.(test|contract|fixture)\.ts$/.test(file));

/** With the line at which they begin. */
function functionsAbove(lines: number, file: string, text: string): string[] {
  const linesIn = (start: number, end?: number) => text.slice(start, end).split('\n').length;
  const visit = (node: unknown): string[] => {
    if (Array.isArray(node)) return node.flatMap(visit);
    const { start, end, params } = (node ?? {}) as { start?: number; end?: number; params?: unknown };
    if (start === undefined || linesIn(start, end) <= lines) return [];
    const found = params === undefined ? [] : [`${file}:${linesIn(0, start)}`];
    return [...found, ...visit(Object.values(node as object))];
  };
  return linesIn(0) <= lines ? [] : visit(parseSync(file, text).program);
}

/** The imports from one part to another. The pattern captures the name of a file's part. */
function importsBetween(pattern: RegExp): (readonly [from: string, to: string])[] {
  const partOf = (file: string) => pattern.exec(file)?.[1];
  return production.flatMap((file) => {
    const from = partOf(file);
    if (from === undefined) return [];
    const targets = importsOf(file).map(partOf);
    return targets.flatMap((to) => (to === undefined || to === from ? [] : [[from, to] as const]));
  });
}

/** The directories that reach themselves through `edges`. */
function onCycles(edges: readonly (readonly [from: string, to: string])[]): string[] {
  return [...new Set(edges.map(([from]) => from))].filter((start) => {
    const reached = new Set(edges.filter(([from]) => from === start).map(([, to]) => to));
    for (const directory of reached) for (const [from, to] of edges) if (from === directory) reached.add(to);
    return reached.has(start);
  });
}

describe('house rules', () => {
  it('imports go down', () => {
    expect(production.length).toBeGreaterThan(700);
    const up = production.flatMap((file) =>
      importsOf(file)
        .filter((target) => !goesDown(file, target))
        .map((target) => `${file} imports ${target}`),
    );
    expect(up).toEqual([]);
  });

  it.each([
    ['checkers/x.ts', 'harness/core/time/clock.ts'],
    ['workloads/x.ts', 'cluster/built-in/system/register-system.ts'],
    ['cluster/built-in/raft/x.ts', 'cluster/built-in/state-machine/register.ts'],
    ['harness/controller/x.ts', 'harness/cli/main.ts'],
    ['harness/nemesis/x.ts', 'harness/verdict/live.ts'],
    ['harness/verdict/x.ts', 'harness/controller/run-test.ts'],
    ['harness/simulator/x.ts', 'harness/environments/local/provider.ts'],
    ['harness/plan/x.ts', 'harness/cli/command-line.ts'],
    ['reports/x.ts', 'harness/plan/plan-test.ts'],
    ['harness/library.ts', 'harness/bench/repeating/main.ts'],
  ])('%s may not import %s', (file, target) => {
    expect(goesDown(file, target)).toBe(false);
  });

  it('benchmarks are in harness/bench, and no test elsewhere imports them', () => {
    const isBenchmark = (file: string) => /\b(?:bench|board)\b/.test(file);
    const outside = all.filter((file) => !file.startsWith('harness/bench/'));
    expect(outside.filter((file) => [file, ...importsOf(file)].some(isBenchmark))).toEqual([]);
  });

  it('only harness/stored knows that other versions existed', () => {
    const ofVersions =
      /(?:earlier|older|former|previous|released) (?:releases?|versions? of Faultline)|(?:versions?|up to|since) 0\.\d+\.\d|@deprecated/i;
    const mentions = (file: string) => ofVersions.test(readFileSync(join(root, file), 'utf8'));
    expect(production.filter(mentions).filter((file) => !file.startsWith('harness/stored/'))).toEqual([]);
    expect(production.filter(mentions)).toContain('harness/stored/recorded-checks.ts');
    expect(all.filter((file) => /\/(?:released|former|legacy)\b/.test(file))).toEqual([]);
  });

  it('the directories of harness/campaigns do not import each other in cycles', () => {
    const edges = importsBetween(/^harness\/campaigns\/([^/]+)\//);
    expect(edges).toContainEqual(['gate', 'runner']);
    expect(onCycles(edges)).toEqual([]);
    expect(onCycles([...edges, ['runner', 'why']])).toEqual(expect.arrayContaining(['runner', 'why']));
  });

  it("the controller's directories and its own files do not import each other in cycles", () => {
    const edges = importsBetween(/^harness\/controller\/([^/]+\/|)/);
    expect(edges).toContainEqual(['', 'observers/']);
    expect(onCycles(edges)).toEqual([]);
  });

  it("other code imports only the verdict's top files", () => {
    const outside = production.filter((file) => !/^harness\/(?:verdict|bench)\//.test(file));
    const imported = outside.flatMap(importsOf).filter((target) => target.startsWith('harness/verdict/'));
    expect([...new Set(imported.map((target) => relative('harness/verdict', target)))].sort()).toEqual([
      'check-run.ts',
      'conclude.ts',
      'details.ts',
      'live.ts',
      'names.ts',
    ]);
  });

  it("the verdict's directories and its own files do not import each other in cycles", () => {
    const edges = importsBetween(/^harness\/verdict\/((?:[^/]+\/)*)/);
    expect(edges).toContainEqual(['checks/raft/', 'checks/recovery/']);
    expect(onCycles(edges)).toEqual([]);
  });

  it("the verdict has no effects, and knows only the faults' traits", () => {
    const files = production.filter((file) => /^harness\/(?:verdict|facts)\//.test(file));
    const ofNemesis = files.flatMap(importsOf).filter((target) => target.startsWith('harness/nemesis/'));
    expect(new Set(ofNemesis)).toEqual(new Set(['harness/nemesis/registry.ts']));
    const effect = /from 'node:|\bmakeFault\b|\bprocess\.\w|\bDate\.now|\bperformance\.|Math\.random/;
    expect(files.filter((file) => effect.test(readFileSync(join(root, file), 'utf8')))).toEqual([]);
  });

  it("no decision reads Faultline's own sentences", () => {
    const words = '(?:sentence|summary|reason|signature|detail|caveat|note|why|advice|title|happened)';
    const readsWords = new RegExp(
      [
        String.raw`\b${words}\??\.(?:startsWith|endsWith|includes|replace|indexOf|split|match|matchAll|search)\(`,
        String.raw`/\w*\.(?:test|exec)\((?:\w+\??\.)*${words}\)`,
        String.raw`\b${words} [!=]== (?:'[^'\n]* |\w+(?:Reason|Words|Note)\b)`,
      ].join('|'),
    );
    const mayReadWords = [
      // A store's logs, and the words of earlier versions.
      'harness/core/crash-logs/',
      'harness/stored/',
      // A benchmark reads the output, as a user would.
      'harness/bench/',
      // These only lay out text.
      'reports/model/verdict/sentence-parts.ts',
      'reports/model/violation/describe-violation.ts',
      'reports/text/trailing-command.ts',
      // It withdraws a note that it has made itself.
      'checkers/formats/rules/time-order.ts',
    ];
    const files = production.filter((file) => !mayReadWords.some((path) => file.startsWith(path)));
    expect(files.filter((file) => readsWords.test(readFileSync(join(root, file), 'utf8')))).toEqual([]);
    for (const code of ["reason.startsWith('no ')", '/lost/.test(item.detail)', "title === 'lost write'"])
      expect(code).toMatch(readsWords);
  });

  it('nothing that the checker interface imports refers back to it', () => {
    const reached = new Set(importsOf('checkers/checker.ts'));
    for (const file of reached) for (const target of importsOf(file)) reached.add(target);
    expect(reached).toContain('checkers/history/columns.ts');
    expect(reached).not.toContain('checkers/checker.ts');
  });

  it("the simulator's C files follow the layers in its README", () => {
    const native = join(root, 'harness/simulator/native');
    const captures = (file: string, pattern: RegExp) =>
      [...readFileSync(join(native, file), 'utf8').matchAll(pattern)].map((match) => match[1] ?? '');
    const layers = [...captures('README.md', /^\| `([a-z-]+)\/` \|/gm), '.'];
    const layerOf = (file: string) => layers.indexOf(dirname(file));
    const files = sourceFiles(native);
    const includes = files.flatMap((file) =>
      captures(file, /^#include "(.+)"/gm).map((header) => ({ file, header })),
    );
    expect(includes).toContainEqual({ file: 'main.c', header: 'support/fail.h' });
    expect(files.filter((file) => layerOf(file) < 0)).toEqual([]);
    const upward = includes.filter(
      ({ file, header }) => !files.includes(header) || layerOf(header) > layerOf(file),
    );
    expect(upward).toEqual([]);
  });

  it('the top level of harness/cli holds only commands and the code that starts them', () => {
    const allowed = /^harness\/cli\/(?:.+\/.+|.+-command|main|command-line|commands|parse|test-worker)\.ts$/;
    expect(production.filter((file) => file.startsWith('harness/cli/') && !allowed.test(file))).toEqual([]);
  });

  it('files have kebab-case names that say what they hold', () => {
    const bags = /^(utils?|helpers?|common|types|manager|base|misc|index)\./;
    expect(
      all.filter(
        (file) =>
          !/^[a-z0-9]+(-[a-z0-9]+)*(\.(test|contract|fixture|property|slow|e2e|release|mocking))*\.ts$/.test(
            basename(file),
          ),
      ),
    ).toEqual([]);
    expect(all.filter((file) => bags.test(basename(file)))).toEqual([]);
  });

  it('CONTRIBUTING says when to run each release test', () => {
    const names = all.flatMap((file) => /([^/]+)\.release\.test\.ts$/.exec(file)?.[1] ?? []);
    const guide = readFileSync(join(root, 'CONTRIBUTING.md'), 'utf8');
    const rows = /^### Release tests\n[^]*?^#/m.exec(guide)?.[0].matchAll(/^\|.*\| `(.+)` \|$/gm) ?? [];
    expect(new Set([...rows].flatMap(([, cell = '']) => cell.split(' ')))).toEqual(new Set(names));
  });

  it('the reading order fits into an afternoon', () => {
    const page = readFileSync(join(root, 'ARCHITECTURE.md'), 'utf8');
    const files = [...page.matchAll(/^\d+\. `([^`]+)`/gm)].map(([, file = '']) => file);
    const lines = files.flatMap((file) => readFileSync(join(root, file), 'utf8').split('\n'));
    expect(files).toContain('harness/controller/run-test.ts');
    expect(files.length).toBeLessThanOrEqual(25);
    expect(lines.length).toBeLessThanOrEqual(4_500);
  });

  it('functions have at most 100 lines', () => {
    const files = all.filter((file) => !file.endsWith('.test.ts'));
    const long = files.flatMap((file) => functionsAbove(100, file, readFileSync(join(root, file), 'utf8')));
    expect(long).toEqual([]);
    expect(functionsAbove(3, 'x.ts', '\nfunction f() {\n  a();\n  b();\n}')).toEqual(['x.ts:2']);
    const nested = '// ………\nclass A {\n  m() {\n    f(() => {\n    });\n  }\n}';
    expect(functionsAbove(1, 'x.ts', nested)).toEqual(['x.ts:3', 'x.ts:4']);
    expect(functionsAbove(4, 'x.ts', nested)).toEqual([]);
  });

  it('production code has no bug switches, TODO markers or console calls', () => {
    const banned = /\bif \(bug|\bTODO\b|\bFIXME\b|\bXXX\b|@ts-ignore|@ts-nocheck|console\./;
    const bad = production.filter((file) => banned.test(readFileSync(join(root, file), 'utf8')));
    expect(bad).toEqual([]);
  });

  it("no file handle is disposed directly, because Yarn's cannot be", () => {
    const files = directories.flatMap(sources).filter((file) => !/\.(?:test|fixture)\.ts$/.test(file));
    const disposesHandle = /await using \w+ = await open(?:dir)?\(/;
    expect(files.filter((file) => disposesHandle.test(readFileSync(join(root, file), 'utf8')))).toEqual([]);
  });

  it('no directory is listed with a recursive `readdir`, which follows links', () => {
    const followsLinks = /\breaddir\([^)]*recursive/;
    const files = production.filter((file) => !file.startsWith('harness/bench/'));
    expect(files.filter((file) => followsLinks.test(readFileSync(join(root, file), 'utf8')))).toEqual([]);
  });

  it('code asks for the traits of an environment, not whether it is the simulator', () => {
    const byName = /[!=]== 'sim'|\('sim'\)/;
    expect(production.filter((file) => byName.test(readFileSync(join(root, file), 'utf8')))).toEqual([]);
  });
});
