// Directories that reach clocks, timers, randomness, sockets and files through an interface only, so that the simulator can run
// them and repeat a run.

import { readdirSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';

const root = fileURLToPath(new URL('../..', import.meta.url));
const timeAndChance =
  /\b(setTimeout|setInterval|setImmediate|performance|process|crypto|fetch|globalThis|hrtime|WeakRef|FinalizationRegistry|console)\b|\bnew Date\(\)|\bDate\.now\b|Math\.random|AbortSignal\.timeout/;
const anyEffect = /\b(Promise|async|await|queueMicrotask|require)\b|\bimport\(/;
/** Their last bits differ between machines. */
const inexactMath = /Math\.(log|exp|pow|sin|cos|tan|cbrt|sqrt|hypot)\w*\(/;

interface PureDirectory {
  readonly directory: string;
  readonly forbidden: readonly RegExp[];
  /** Files that implement the interface to the real world. */
  readonly except?: readonly string[];
  readonly mayUseFiles?: readonly string[];
}

const pureDirectories: readonly PureDirectory[] = [
  { directory: 'cluster/built-in/raft', forbidden: [timeAndChance, anyEffect] },
  { directory: 'cluster/built-in/state-machine', forbidden: [timeAndChance, anyEffect] },
  {
    directory: 'cluster/built-in/server',
    forbidden: [timeAndChance],
    except: ['cluster/built-in/server/real-host/', 'cluster/built-in/server/main.ts'],
  },
  {
    directory: 'cluster/built-in/simulator',
    forbidden: [timeAndChance, inexactMath],
    // It takes turns with the real event loop, whose time changes no run.
    except: ['cluster/built-in/simulator/world/event-loop.ts'],
    mayUseFiles: ['simulated-environment.ts'],
  },
];
const pureModules = new Set(['node:path', 'node:util', 'node:zlib']);

describe.each(pureDirectories)('$directory', ({ directory, forbidden, except = [], mayUseFiles = [] }) => {
  const sources = readdirSync(join(root, directory), { recursive: true, encoding: 'utf8' })
    .map((name) => `${directory}/${name}`)
    .filter(
      (path) => /(?<!\.test|\.fixture)\.ts$/.test(path) && !except.some((part) => path.startsWith(part)),
    );

  it('is pure in each file', () => {
    expect(sources.length).toBeGreaterThan(5);
    const impure = sources.flatMap((path) => {
      const text = readFileSync(join(root, path), 'utf8');
      const code = codeOf(text);
      const uses = forbidden.flatMap((pattern) => pattern.exec(code)?.[0] ?? []);
      const modules = [...text.matchAll(/from '(node:[^']+)'/g)]
        .map(([, module = '']) => module)
        .filter((module) => !pureModules.has(module))
        .filter((module) => !(module === 'node:fs' && mayUseFiles.includes(basename(path))));
      return [...uses, ...modules].map((use) => `${path}: ${use}`);
    });
    expect(impure).toEqual([]);
  });
});

it('a file that calls itself pure uses no clock, randomness, promise or module with effects', () => {
  const marked = ['harness', 'cluster', 'checkers', 'workloads', 'reports', 'docker']
    .flatMap((directory) =>
      readdirSync(join(root, directory), { recursive: true, encoding: 'utf8' }).map(
        (name) => `${directory}/${name}`,
      ),
    )
    .filter((path) => /(?<!\.test)\.ts$/.test(path))
    .map((path) => ({ path, text: readFileSync(join(root, path), 'utf8') }))
    .filter(({ text }) => /\bPure[.:]/.test(text));
  expect(marked.length).toBeGreaterThan(50);
  const effects =
    /\b(?:setTimeout|setInterval|performance|crypto|Promise|async|await)\b|\bprocess\.\w|\bnew Date\(\)|\bDate\.now\b|Math\.random/;
  const impure = marked.filter(({ path, text }) => effects.test(codeOf(text)) || usesModuleWithEffects(path));
  expect(impure.map(({ path }) => path)).toEqual([]);
});

/** Whether the file imports a value from such a module, or from a file that does. */
function usesModuleWithEffects(file: string): boolean {
  const importsOf = (path: string) =>
    [...readFileSync(join(root, path), 'utf8').matchAll(/^import (?!type )([^;]*?) from '([^']+)'/gm)]
      .filter(([, names = '']) => !/^\{(?:\s*type [^,}]+,?)+\s*\}$/.test(names))
      .map(([, , module = '']) => module);
  const reached = new Set([file]);
  for (const path of reached)
    for (const module of importsOf(path)) {
      if (module.startsWith('.')) reached.add(join(dirname(path), module));
      else if (!pureModules.has(module) && module !== 'valibot') return true;
    }
  return false;
}

it('nodes read the wall clock for their status only', () => {
  const reads = readdirSync(join(root, 'cluster/built-in/server'), { recursive: true, encoding: 'utf8' })
    .filter((name) => /(?<!\.test|\.fixture)\.ts$/.test(name))
    .flatMap(
      (name) =>
        codeOf(readFileSync(join(root, 'cluster/built-in/server', name), 'utf8')).match(/^.*\.wall\b.*$/gm) ??
        [],
    );
  expect(reads.map((line) => line.trim())).toEqual(['wallMs: this.#host.wall(),']);
});

it.each(['Date.now()', 'new Date()', 'setTimeout(f)', 'Math.random()', 'performance.now()'])(
  '%s would be found',
  (code) => {
    expect(timeAndChance.test(codeOf(code))).toBe(true);
  },
);

/** Without comments and texts, which may mention clocks. */
function codeOf(source: string): string {
  return source.replaceAll(/\/\*[\s\S]*?\*\/|\/\/.*$/gm, '').replaceAll(/'[^'\n]*'|`[^`]*`/g, "''");
}
