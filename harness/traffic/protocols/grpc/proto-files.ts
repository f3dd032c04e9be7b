// Finds the definitions of a name in a project's `.proto` files. Each file is parsed by itself, and only when it is needed, so that
// copies do not collide and unrelated files do no harm.

import { dirname, join, relative, sep } from 'node:path';
import type { Enum, ReflectionObject, Root, Service, Type } from 'protobufjs';
import { library } from '../../libraries.ts';
import { UnreadableError } from '../../payload.ts';
import type { Project } from '../../protocol.ts';
import { maxFileBytes, readProtoText, type Search, searchProtoFiles } from './proto-search.ts';
import { schemaObstacle } from './schema.ts';

export interface Definition<Parsed = Type | Enum> {
  readonly path: string;
  readonly parsed: Parsed;
}

interface ProtoFile {
  readonly root: Root;
  readonly imports: readonly string[];
}

export class ProtoFiles {
  readonly #project: Project;
  readonly #textOf = memoized(readProtoText);
  readonly #fileAt = memoized((path) => wellKnownFile(path) ?? parseFile(this.#textOf(path)));
  readonly #serviceNamesIn = memoized((path) => serviceNames(this.#textOf(path) ?? ''));
  readonly #importedBy = memoized((path) =>
    (this.#fileAt(path)?.imports ?? []).flatMap((name) => this.#resolveImport(name, path)),
  );
  #search: Search | undefined;

  constructor(project: Project) {
    this.#project = project;
  }

  /** Throws if there may be another definition, which could be the one that the nodes use. */
  services(fullName: string): readonly Definition<Service>[] {
    const { protoFiles } = this.#project;
    if (protoFiles === undefined && !this.#found().isComplete)
      throw new UnreadableError(schemaObstacle('gRPC calls in a project that is too large to search'));
    const unreadable = protoFiles?.find((path) => this.#textOf(path) === undefined);
    if (unreadable !== undefined)
      throw new UnreadableError({
        seen: this.#unreadableText(unreadable),
        remedy: "correct the adapter's protoFiles, whose paths are relative to the adapter",
      });
    const names = fullName.split('.');
    const paths = protoFiles === undefined ? this.#found().paths : this.#withImports(protoFiles);
    const definitions = paths.flatMap((path) => {
      if (!this.#serviceNamesIn(path).includes(fullName)) return [];
      if (this.#fileAt(path) === undefined)
        throw new UnreadableError(
          schemaObstacle(`gRPC calls whose definition in ${this.shown(path)} cannot be parsed`),
        );
      const parsed = this.#lookUp(path, names);
      return parsed instanceof library('protobuf').Service ? [{ path, parsed }] : [];
    });
    if (definitions.length > 0) return definitions;
    const unread = paths.find((path) => (this.#textOf(path) ?? this.#fileAt(path)) === undefined);
    if (unread !== undefined) throw new UnreadableError(schemaObstacle(this.#unreadableText(unread)));
    return [];
  }

  /** What a type's name may mean inside `user`. The innermost scope that has the name wins. */
  types(name: string, user: Definition<ReflectionObject>): readonly Definition[] {
    const { Type, Enum } = library('protobuf');
    const paths = this.#withImports([user.path]);
    const scope = name.startsWith('.') ? [] : partsOf(user.parsed.fullName);
    for (let size = scope.length; size >= 0; size--) {
      const names = [...scope.slice(0, size), ...partsOf(name)];
      const definitions = paths.flatMap((path) => {
        const parsed = this.#lookUp(path, names);
        return parsed instanceof Type || parsed instanceof Enum ? [{ path, parsed }] : [];
      });
      if (definitions.length > 0) return definitions;
    }
    return [];
  }

  /** A path as messages show it. */
  shown(path: string): string {
    return relative(this.#project.directories[0] ?? dirname(path), path);
  }

  #unreadableText(path: string): string {
    return `gRPC calls, but ${this.shown(path)} is not a readable file of at most ${maxFileBytes >> 20} MiB`;
  }

  #found(): Search {
    this.#search ??= searchProtoFiles(this.#project.directories);
    return this.#search;
  }

  #lookUp(path: string, names: readonly string[]): ReflectionObject | null {
    const { Namespace } = library('protobuf');
    let found: ReflectionObject | null = this.#fileAt(path)?.root ?? null;
    for (const name of names) found = found instanceof Namespace ? found.get(name) : null;
    return found;
  }

  #withImports(paths: readonly string[]): readonly string[] {
    const all = new Set(paths);
    for (const path of all) for (const imported of this.#importedBy(path)) all.add(imported);
    return [...all];
  }

  /** The compiler's include paths are unknown, so this gives the files whose paths end most like the name. */
  #resolveImport(name: string, importer: string): readonly string[] {
    if (library('protobuf').common.get(name)) return [name];
    const named = this.#project.protoFiles ?? [];
    const above = ancestorsOf(importer)
      .map((directory) => join(directory, name))
      .filter((path) => this.#textOf(path) !== undefined);
    const others = [...new Set([...named, ...above, ...this.#found().paths])].filter(
      (path) => path !== importer,
    );
    const bestMatch = others.reduce((best, path) => Math.max(best, commonEnding(path, name)), 1);
    const candidates = others.filter((path) => commonEnding(path, name) === bestMatch);
    for (const preferred of [named, above]) {
      const chosen = candidates.filter((path) => preferred.includes(path));
      if (chosen.length > 0) return chosen;
    }
    return candidates;
  }
}

function memoized<Value>(compute: (path: string) => Value): (path: string) => Value {
  const values = new Map<string, Value>();
  return (path) => {
    if (!values.has(path)) values.set(path, compute(path));
    return values.get(path) as Value;
  };
}

function wellKnownFile(name: string): ProtoFile | undefined {
  const { common, Root } = library('protobuf');
  const json = common.get(name);
  return json ? { root: Root.fromJSON(json), imports: [] } : undefined;
}

function parseFile(text: string | undefined): ProtoFile | undefined {
  if (text === undefined) return undefined;
  const { parse } = library('protobuf');
  try {
    const { root, imports = [], weakImports = [] } = parse(text, { keepCase: true });
    return { root, imports: [...imports, ...weakImports] };
  } catch {
    return undefined;
  }
}

/** The full names that a file may define. A wrong one, as from a comment, only causes the file to be parsed. */
function serviceNames(text: string): readonly string[] {
  const packages = Array.from(text.matchAll(/\bpackage\s+([\w.]+)\s*;/g), ([, name]) => `${name}.`);
  const services = Array.from(text.matchAll(/\bservice(?=\s+(\w+))/g), ([, name = '']) => name);
  return ['', ...packages].flatMap((prefix) => services.map((name) => prefix + name));
}

function partsOf(name: string): readonly string[] {
  return name.split('.').filter((part) => part !== '');
}

function ancestorsOf(path: string): readonly string[] {
  const parent = dirname(path);
  return parent === path ? [] : [parent, ...ancestorsOf(parent)];
}

/** How many of their last segments are equal. */
function commonEnding(path: string, importName: string): number {
  const [segments, wanted] = [path.split(sep).reverse(), importName.split('/').reverse()];
  const firstDifference = wanted.findIndex((segment, index) => segment !== segments[index]);
  return firstDifference === -1 ? wanted.length : firstDifference;
}
