// Describes types with one line per member, parameter and alternative, so that a compatible change only adds lines. A type that users
// cannot import is spelled out wherever it is used, so renaming or moving it changes no line.

import ts from 'typescript-6';

export interface ApiItem {
  readonly line: string;
  /** The file that declares the member. */
  readonly file?: string | undefined;
}

/** These are not exported, but occur so often that they are described only once. */
const sharedTypes = ['NodeInRole', 'NodeSoftware', 'UnexpectedExit', 'Subhistory'];

/** These accept whatever the exported type does, and add only inference or a better error. Their first type arguments are that type's. */
const refinements: Readonly<Record<string, readonly [name: string, typeArguments: number]>> = {
  InferredAdapter: ['Adapter', 2],
  EitherConfig: ['TestConfig', 0],
};

/** `string & {}`, which keeps a union's literals for an editor to offer. They restrict nothing. */
const isAnyString = (type: ts.Type): boolean =>
  type.isIntersection() && type.types.some(({ flags }) => flags & ts.TypeFlags.String);

const isLiteral = (text: string): boolean => text.startsWith('"');

export class TypeLines {
  readonly items: ApiItem[] = [];
  readonly #program: ts.Program;
  readonly #checker: ts.TypeChecker;
  readonly #exportedNames = new Map<ts.Symbol, string>();
  /** The types that are being described, to end a recursion. */
  readonly #open = new Map<unknown, string>();

  constructor(program: ts.Program) {
    this.#program = program;
    this.#checker = program.getTypeChecker();
  }

  /** What a module exports, by name. */
  exportsOf(file: string): ReadonlyMap<string, ts.Symbol> {
    const source = this.#program.getSourceFile(file);
    const module = source && this.#checker.getSymbolAtLocation(source);
    if (module === undefined) throw new Error(`${file} is not a module`);
    const resolve = (symbol: ts.Symbol): ts.Symbol =>
      symbol.flags & ts.SymbolFlags.Alias ? this.#checker.getAliasedSymbol(symbol) : symbol;
    return new Map(this.#checker.getExportsOfModule(module).map((each) => [each.name, resolve(each)]));
  }

  /** Describes the exports of a package. Later lines refer to them by name. */
  addExports(exports: ReadonlyMap<string, ts.Symbol>): void {
    for (const [name, symbol] of exports)
      if (symbol.flags & ts.SymbolFlags.Type) this.#exportedNames.set(symbol, name);
    for (const [name, symbol] of exports) this.addSymbol(name, symbol);
  }

  addSymbol(path: string, symbol: ts.Symbol): void {
    const isType = (symbol.flags & ts.SymbolFlags.Type) !== 0;
    if (isType) this.#add(path, this.#checker.getDeclaredTypeOfSymbol(symbol), { isDefinition: true });
    if (symbol.flags & ts.SymbolFlags.Value)
      this.#add(isType ? `class ${path}` : path, this.#checker.getTypeOfSymbol(symbol), {
        isDefinition: true,
      });
  }

  #add(
    path: string,
    type: ts.Type,
    {
      isOptional,
      isDefinition,
      ...item
    }: Omit<ApiItem, 'line'> & { isOptional?: boolean; isDefinition?: true },
  ): void {
    const texts = this.#alternatives(path, type, isDefinition);
    // A value that may now be missing breaks its readers, so that changes a line instead of adding one.
    const mark = isOptional ? '?' : texts.includes('undefined') ? ' or undefined' : '';
    for (const text of texts.filter((each) => each !== 'undefined' || texts.length === 1))
      this.items.push({ ...item, line: `${path}${mark}: ${text}` });
  }

  /** The text of a type argument. Literals get lines of their own. */
  #text(path: string, type: ts.Type): string {
    const texts = this.#alternatives(path, type);
    this.items.push(...texts.filter(isLiteral).map((text) => ({ line: `${path}: ${text}` })));
    return [...new Set(texts.map((text) => (isLiteral(text) ? 'literal' : text)))].join(' | ');
  }

  #alternatives(path: string, type: ts.Type, isDefinition = false): readonly string[] {
    const name = isDefinition ? undefined : this.#nameOf(path, type);
    if (name !== undefined) return [name];
    if (isAnyString(type)) return ['string'];
    if (!type.isUnionOrIntersection() && !(type.flags & ts.TypeFlags.Object))
      return [this.#checker.typeToString(type)];
    const outer = this.#open.get(type);
    if (outer !== undefined) return [`(as ${outer})`];
    this.#open.set(type, path);
    const texts = type.isUnion()
      ? type.types
          .filter((each) => !(each.isStringLiteral() && type.types.some(isAnyString)))
          .flatMap((each) => this.#alternatives(path + this.#tagOf(each), each))
      : [this.#addMembers(path, type)];
    this.#open.delete(type);
    const isBoolean = texts.includes('true') && texts.includes('false');
    return [
      ...new Set(texts.map((text) => (isBoolean ? text.replace(/^(?:true|false)$/, 'boolean') : text))),
    ].toSorted();
  }

  /** Undefined unless it is an exported type, or one of JavaScript or Node.js. */
  #nameOf(path: string, type: ts.Type): string | undefined {
    const checker = this.#checker;
    const list = (types: readonly ts.Type[] = [], at = (i: number) => `<${i + 1}>`): string =>
      types.map((each, i) => this.#text(path + at(i), each)).join(', ');
    const generic = (name: string, text: string): string => (text === '' ? name : `${name}<${text}>`);
    const alias = type.aliasSymbol && this.#exportedNames.get(type.aliasSymbol);
    if (alias !== undefined) return generic(alias, list(type.aliasTypeArguments));
    const refined = refinements[type.aliasSymbol?.name ?? ''];
    if (refined !== undefined)
      return generic(refined[0], list(type.aliasTypeArguments?.slice(0, refined[1])));
    if (!(type.flags & ts.TypeFlags.Object)) return undefined;
    const reference = type as ts.TypeReference;
    const parameters = reference.target?.typeParameters ?? [];
    const given =
      parameters.length === 0 ? [] : checker.getTypeArguments(reference).slice(0, parameters.length);
    if (checker.isTupleType(type)) return `[${list(given)}]`;
    if (checker.isArrayType(type))
      return generic(
        type.symbol.name,
        list(given, () => '[]'),
      );
    const symbol = type.getSymbol();
    if (symbol === undefined || !(symbol.flags & (ts.SymbolFlags.Class | ts.SymbolFlags.Interface)))
      return undefined;
    if (sharedTypes.includes(symbol.name) && !this.#exportedNames.has(symbol))
      this.addExports(new Map([[symbol.name, symbol]]));
    const name = this.#isForeign(symbol) ? symbol.name : this.#exportedNames.get(symbol);
    return name && generic(name, list(given));
  }

  /** Tells the objects in a union apart, as in `[kind="drop"]`. */
  #tagOf(type: ts.Type): string {
    if (!(type.flags & (ts.TypeFlags.Object | ts.TypeFlags.Intersection))) return '';
    for (const member of type.getProperties()) {
      const value = this.#checker.getTypeOfSymbol(member);
      if (value.isStringLiteral()) return `[${member.name}="${value.value}"]`;
    }
    return '';
  }

  #addMembers(path: string, type: ts.Type): string {
    const checker = this.#checker;
    for (const member of checker.getPropertiesOfType(type)) {
      if (this.#isHidden(member)) continue;
      const isOptional = (member.flags & ts.SymbolFlags.Optional) !== 0;
      const at = `${path}.${checker.symbolToString(member)}`;
      const file = member.declarations?.[0]?.getSourceFile().fileName;
      this.#add(at, checker.getTypeOfSymbol(member), { isOptional, file });
    }
    for (const index of checker.getIndexInfosOfType(type))
      this.#add(`${path}[${checker.typeToString(index.keyType)}]`, index.type, {});
    const signatures = [...type.getCallSignatures(), ...type.getConstructSignatures()];
    for (const signature of signatures) {
      for (const [i, parameter] of signature.parameters.entries()) {
        const declaration = parameter.valueDeclaration as ts.ParameterDeclaration;
        const isOptional = checker.isOptionalParameter(declaration);
        const at = `${path}(${declaration.dotDotDotToken ? '...' : ''}${i + 1})`;
        this.#add(at, checker.getTypeOfSymbol(parameter), { isOptional });
      }
      this.#add(`${path}()`, signature.getReturnType(), {});
    }
    return signatures.length > 0 ? 'function' : 'object';
  }

  #isHidden(member: ts.Symbol): boolean {
    const modifiers = member.valueDeclaration && ts.getCombinedModifierFlags(member.valueDeclaration);
    const isPrivate = ((modifiers ?? 0) & ts.ModifierFlags.NonPublicAccessibilityModifier) !== 0;
    const isInternal = member.getJsDocTags().some(({ name }) => name === 'internal');
    return (
      isPrivate ||
      isInternal ||
      member.name.startsWith('#') ||
      member.name.startsWith('__@isAdapter') ||
      member.name === 'prototype' ||
      this.#isForeign(member)
    );
  }

  #isForeign(symbol: ts.Symbol): boolean {
    return symbol.declarations?.[0]?.getSourceFile().fileName.includes('/node_modules/') === true;
  }
}
