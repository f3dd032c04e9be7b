// Guesses from an adapter's text whether it reads a misshapen or misspelled member, which must be known before its code runs.

import { isRecord } from '../../adapter/field-shapes.ts';
import { capturedObject } from './captured-variable.ts';

const sources = new WeakMap<object, string>();

/** With the text of its file, functions outside the adapter count too. */
export function rememberSource(adapter: unknown, text: string): void {
  if (isRecord(adapter)) sources.set(adapter, text);
}

/** Whether it has code such as `this.definite` or `kv.definite.has(code)`. */
export function readsMember(adapter: object, name: string): boolean {
  // Only such a name can follow a dot, and stand in the patterns below.
  if (!/^\w+$/.test(name)) return false;
  return (
    functionsOf(adapter).some((each) => readsInFunction(codeOf(String(each)), name)) ||
    inheritanceOf(adapter).some((each) => readsInFile(codeOf(sources.get(each) ?? ''), name))
  );
}

/** Whether the adapter reads its member where a run may not observe that: while it loads, from an object that its export copies, or from one that takes no getters. */
export function readsUnobservably(adapter: object, source: string, name: string): boolean {
  const code = codeOf(source);
  // A constructor has already run, a method may never run, and both may come from another file.
  const methods = [adapter.constructor, ...inheritanceOf(adapter).flatMap(ownValues)];
  const inMethods = methods.flatMap((each) =>
    typeof each === 'function' ? readers(codeOf(String(each)), name) : [],
  );
  if (inMethods.includes('this')) return true;
  if (readsOriginal(adapter, code, name)) return true;
  const topLevel = code
    .split('\n')
    .filter((line) => /^(?:const|let|var|if)\b(?!.*(?:=>|function))/.test(line));
  const exported = exportedVariable(code);
  if (Object.isExtensible(adapter)) return readers(topLevel.join('\n'), name).includes(exported);
  return readers(code, name).some(
    (each) => each === exported || (each === 'this' && !isFrozenLiteral(adapter)),
  );
}

/** Whether one of its functions reads the member from an object that it may have been copied from, such as a base adapter or a factory's options. */
function readsOriginal(adapter: object, code: string, name: string): boolean {
  const mayBeCopied = !exportedEntries(code).includes(`${name}:true`);
  const reading = functionsOf(adapter).filter((each) => readsInFunction(codeOf(String(each)), name));
  return reading.some((each) =>
    readers(codeOf(String(each)), name).some((variable) => {
      const owner = capturedObject(each, variable);
      // An option may be left at its default.
      if (owner === undefined || (Reflect.get(owner, name) ?? true) !== true) return false;
      return mayBeCopied || functionsOf(owner).includes(each);
    }),
  );
}

/** Its class, its functions, and the functions in members such as `objects` and `faults`. */
function functionsOf(adapter: object): readonly unknown[] {
  const members = inheritanceOf(adapter).flatMap(ownValues);
  const nested = members.flatMap(membersOf);
  const values = [adapter.constructor, ...members, ...nested, ...nested.flatMap(membersOf)];
  return values.filter((each) => typeof each === 'function');
}

/** The entries of the exported literal, such as `raft:true`, without white space or what is nested in them. */
function exportedEntries(code: string): readonly string[] {
  const head = `export\\s+default|module\\.exports\\s*=|const\\s+${exportedVariable(code)}\\s*(?::[^=]*)?=`;
  const [, body = ''] = new RegExp(`(?:${head})\\s*(?:\\w+\\()?\\{([^]*)`).exec(code) ?? [];
  let text = '';
  let depth = 0;
  for (const character of body.replaceAll(/\s/g, '')) {
    if ('}])'.includes(character)) depth--;
    if (depth < 0) break;
    if (depth === 0) text += character;
    if ('{[('.includes(character)) depth++;
  }
  return text.split(',');
}

/** A copy can stand in for it as `this`. A class instance may have private members. */
export function isFrozenLiteral(adapter: object): boolean {
  return Object.isFrozen(adapter) && Object.getPrototypeOf(adapter) === Object.prototype;
}

function exportedVariable(code: string): string {
  return /(?:export\s+default|module\.exports\s*=)\s*(\w+)/.exec(code)?.[1] ?? '';
}

/** The loaded adapter inherits from the one that its file exports, and a role from the loaded one. */
function inheritanceOf(adapter: object | null): readonly object[] {
  return adapter === null ? [] : [adapter, ...inheritanceOf(Object.getPrototypeOf(adapter) as object | null)];
}

const membersOf = (value: unknown): readonly unknown[] =>
  isRecord(value) || Array.isArray(value) ? ownValues(value) : [];

/** A getter is not called, since it may throw. Its code counts instead. */
function ownValues(owner: object): readonly unknown[] {
  return Object.values(Object.getOwnPropertyDescriptors(owner)).flatMap((each): unknown =>
    each.enumerable === true ? [Reflect.get(each, 'get') ?? each.value] : [],
  );
}

/** Without comments and quoted strings. */
function codeOf(text: string): string {
  return text.replaceAll(/\/\*[^]*?\*\/|(?<!:)\/\/.*|'(?:\\.|[^'\\\n])*'|"(?:\\.|[^"\\\n])*"/g, ' ');
}

/** The variables whose member of this name is read, and not only assigned. */
function readers(code: string, name: string): readonly string[] {
  const dotted = new RegExp(`(?<![\\w.])(\\w+)\\??\\.${name}\\b(?!\\s*=[^=])`, 'g');
  const destructured = new RegExp(`\\{[^{}]*\\b${name}\\b[^{}]*\\}\\s*=\\s*(\\w+)(?![\\w.(])`, 'g');
  return [...code.matchAll(dotted), ...code.matchAll(destructured)].map(([, variable = '']) => variable);
}

/** A function's own variables, such as an `error` with `definite`, are not the adapter. */
function readsInFunction(code: string, name: string): boolean {
  const isOuter = (variable: string): boolean =>
    !new RegExp(`(?<![\\w.]|=\\s*)${variable}\\b(?!\\??\\.)`).test(code);
  return readers(code, name).some((each) => /^(?:this|self|adapter|store)$/.test(each) || isOuter(each));
}

/** Through the exported variable, a helper's parameter that gets the adapter, or a variable that is the member, as in `{ definite }`. */
function readsInFile(code: string, name: string): boolean {
  const exported = exportedVariable(code);
  const parameters = parametersGiven(code, ['this', exported]);
  return (
    parameters.includes(name) ||
    readers(code, name).some((each) => each === exported || parameters.includes(each)) ||
    new RegExp(`(?<![\\w.])${name}\\.(?:has|includes|test|some)\\(`).test(code)
  );
}

/** The names in the parameters of the functions that are called with one of these variables, as in `flags(this)`. */
function parametersGiven(code: string, variables: readonly string[]): readonly string[] {
  const names: string[] = [];
  for (const [, helper, given = ''] of code.matchAll(/\b(\w+)\(([^()]+)\)/g)) {
    if (!given.split(',').some((each) => each.trim() !== '' && variables.includes(each.trim()))) continue;
    const head = `(?:function\\s+${helper}|\\b${helper}\\s*=(?:\\s*async)?)`;
    const [, parameters = ''] = new RegExp(`${head}\\s*(\\([^()]*\\)|\\w+)`).exec(code) ?? [];
    names.push(...(parameters.match(/\w+/g) ?? []));
  }
  return names;
}
