// Which of a store's functions a campaign entered: parsed from the simulator's output, and merged across trials and shards. Pure.

import * as v from 'valibot';
import { defined } from '../../../core/defined.ts';
import { type FunctionName, goFunctionName, nativeFunctionName } from '../../../core/function-names.ts';

/** Where the function names came from, or why there are none. */
const sources = ['go', 'symbols', 'exports', 'none', 'self-checking', 'interpreter'] as const;

/** A package, module, namespace or source file. */
const groupShape = v.object({ name: v.string(), entered: v.array(v.string()), missed: v.array(v.string()) });

const executableShape = v.object({
  name: v.string(),
  source: v.picklist(sources),
  /** A Go binary's main module. */
  module: v.exactOptional(v.string()),
  groups: v.array(groupShape),
});

export const functionCoverageShape = v.array(executableShape);

export type FunctionGroup = v.InferOutput<typeof groupShape>;
export type ExecutableCoverage = v.InferOutput<typeof executableShape>;
export type FunctionCoverage = ExecutableCoverage[];

/** The group of C functions whose source file the symbols do not reveal. */
const unknownFile = '(file unknown)';
/** Executables with fewer system calls after their startup than this share of the busiest one's are tools that start the store, such as `env`. */
const minCallShare = 0.02;

interface Entry extends Required<FunctionName> {
  readonly wasEntered: boolean;
}

/** Reads the file that `faultline-simulator --coverage` writes. */
export function parseCoverage(text: string): FunctionCoverage {
  const executables = text
    .split(/^executable\t/m)
    .slice(1)
    .map((section) => {
      const [[name = '', source, calls, module] = [], ...rows] = section
        .trimEnd()
        .split('\n')
        .map((line) => line.split('\t'));
      return {
        name,
        source: sources.find((each) => each === source) ?? 'none',
        calls: Number(calls),
        module,
        rows,
      };
    });
  const maxCalls = Math.max(...executables.map(({ calls }) => calls));
  return mergeCoverage(
    executables
      .filter(({ calls }) => calls >= maxCalls * minCallShare)
      .map(({ name, source, module, rows }) => ({
        name,
        source,
        ...defined({ module }),
        groups: groupsOf(entriesOf(source, rows)),
      })),
  );
}

const parsers = { go: goFunctionName, native: nativeFunctionName };
/** Every trial of a campaign lists the same symbols, and a large binary has hundreds of thousands. */
const parsedNames = {
  go: new Map<string, FunctionName | undefined>(),
  native: new Map<string, FunctionName | undefined>(),
};

function nameOf(language: keyof typeof parsers, symbol: string): FunctionName | undefined {
  const names = parsedNames[language];
  if (!names.has(symbol)) names.set(symbol, parsers[language](symbol));
  return names.get(symbol);
}

function entriesOf(
  source: ExecutableCoverage['source'],
  rows: readonly (readonly string[])[],
): readonly Entry[] {
  const files = inferFiles(rows.map(([, file = '']) => file));
  return rows.flatMap(([entered, , symbol = ''], index) => {
    const parsed = nameOf(source === 'go' ? 'go' : 'native', symbol);
    if (parsed === undefined) return [];
    return [
      { group: parsed.group ?? files[index] ?? unknownFile, name: parsed.name, wasEntered: entered === '1' },
    ];
  });
}

/** Without `-g`, only static functions have a file. The linker keeps a file's code together, so a function between two of them is from there too. */
function inferFiles(files: readonly string[]): readonly (string | undefined)[] {
  const inferred = files.map((file) => (file === '' ? undefined : file));
  let previous = -1;
  for (const [index, file] of files.entries()) {
    if (file === '') continue;
    if (files[previous] === file) inferred.fill(file, previous, index);
    previous = index;
  }
  return inferred;
}

/** A name counts as entered if any function with that name was. */
function groupsOf(entries: readonly Entry[]): FunctionGroup[] {
  const groups = new Map<string, Map<string, boolean>>();
  for (const { group, name, wasEntered } of entries) {
    const functions = groups.get(group) ?? new Map<string, boolean>();
    groups.set(group, functions.set(name, wasEntered || functions.get(name) === true));
  }
  return [...groups.keys()].toSorted().map((name) => {
    const functions = groups.get(name);
    const names = [...(functions?.keys() ?? [])].toSorted();
    const wasEntered = (each: string): boolean => functions?.get(each) === true;
    return { name, entered: names.filter(wasEntered), missed: names.filter((each) => !wasEntered(each)) };
  });
}

/** Executables with the same name, such as two versions of a store, become one. */
export function mergeCoverage(executables: FunctionCoverage): FunctionCoverage {
  const keyOf = ({ name, source }: ExecutableCoverage): string => `${name} ${source}`;
  const distinct = new Map(executables.map((each) => [keyOf(each), each]));
  return [...distinct]
    .toSorted(([a], [b]) => (a < b ? -1 : 1))
    .map(([key, executable]) => {
      const groups = executables.filter((each) => keyOf(each) === key).flatMap((each) => each.groups);
      const entries = groups.flatMap(({ name: group, entered, missed }) => [
        ...entered.map((name) => ({ group, name, wasEntered: true })),
        ...missed.map((name) => ({ group, name, wasEntered: false })),
      ]);
      return { ...executable, groups: groupsOf(entries) };
    });
}
