// Splits the symbol of a Go, Rust, C++ or C function into the group that reports list it under and a short name. Pure.

export interface FunctionName {
  /** A package, module or namespace; undefined for a C function. */
  readonly group?: string;
  readonly name: string;
}

/** `go.etcd.io/etcd/wal.(*WAL).cut.func1` is `WAL.cut` in `go.etcd.io/etcd/wal`: a closure counts as its function. */
export function goFunctionName(symbol: string): FunctionName {
  const plain = symbol.replace(/\[.*\]/, '');
  const dot = plain.indexOf('.', plain.lastIndexOf('/'));
  const name = plain
    .slice(dot + 1)
    .replace(/[(*)]|-fm$|-range\d+/g, '')
    .replace(/\.+(?:func|gowrap|deferwrap)?\d+\b.*|·dwrap·\d+/, '');
  return { group: plain.slice(0, dot).replaceAll('%2e', '.'), name };
}

/** Groups of the Rust and C++ standard libraries. */
const standardLibrary = /^(?:std|core|alloc|__gnu_cxx|__cxxabiv1|__rustc)(?:$|::)/;

/** Undefined for the standard library, and for the cold part of a function, which is not an entry. */
export function nativeFunctionName(symbol: string): FunctionName | undefined {
  if (/\.cold\b/.test(symbol) || /^_ZZ?N?[rVKRO]*S[tabsiod]/.test(symbol)) return undefined;
  // Compilers add suffixes such as `.isra.0` to specialized copies.
  if (!/^_[ZR]/.test(symbol)) return { name: symbol.split('.')[0] ?? symbol };
  const path = symbol.startsWith('_R') ? rustPath(symbol) : itaniumPath(symbol);
  if (standardLibrary.test(path[0] ?? '')) return undefined;
  if (path.length < 2) return { name: path[0] ?? symbol };
  const groupLength = path.length > 2 ? 2 : 1;
  return { group: path.slice(0, groupLength).join('::'), name: path.slice(groupLength).join('::') };
}

/** The identifier that a length at `start` introduces, and the position after it. */
function identifierAt(symbol: string, start: number): readonly [identifier: string, end: number] | undefined {
  const [digits] = /^[1-9]\d*/.exec(symbol.slice(start)) ?? [];
  if (digits === undefined) return undefined;
  const end = start + digits.length + Number(digits);
  return [symbol.slice(start + digits.length, end), end];
}

/** The qualified name in the mangling of C++ and of older Rust, up to its first template argument or operator. */
function itaniumPath(symbol: string): readonly string[] {
  const [prefix = ''] = /^_ZZ?(?:N[rVKRO]*)?L?/.exec(symbol) ?? [];
  const path: string[] = [];
  let at = prefix.length;
  for (let next = identifierAt(symbol, at); next !== undefined; next = identifierAt(symbol, at)) {
    path.push(next[0]);
    at = next[1] + (symbol[next[1]] === 'L' ? 1 : 0);
    if (!prefix.includes('N')) return path;
  }
  const rest = symbol.slice(at);
  const special = /^C\d/.test(rest) ? [path.at(-1) ?? ''] : /^D\d/.test(rest) ? [`~${path.at(-1)}`] : [];
  return [...path, ...special, ...(path.length > 0 && /^[a-z]/.test(rest) ? ['operator'] : [])]
    .flatMap(withoutRustEscapes)
    .filter((part) => !/^h[\da-f]{16}$|^_GLOBAL__N_1$|^$/.test(part));
}

/** `<a::Log as b::Storage>` becomes `a`, `Log`, and closures disappear. */
function withoutRustEscapes(identifier: string): readonly string[] {
  if (!identifier.includes('$')) return [identifier];
  const [, path = ''] = /^_?(?:\$LT\$|\$RF\$|\$BP\$|(?:impl|mut|dyn)\$u20\$)*([\w.]*)/.exec(identifier) ?? [];
  return path.split('..');
}

/** The first path in Rust's v0 mangling, up to its first generic argument. */
function rustPath(symbol: string): readonly string[] {
  const path: string[] = [];
  const disambiguator = /^(?:s[\da-zA-Z]*_)?/;
  let at = /^_R(?:I|Y|N[a-zA-Z]|[MX](?:s[\da-zA-Z]*_)?)*C/.exec(symbol)?.[0].length ?? symbol.length;
  // Between the module of an impl and its method stands the type, which refers back to the module.
  const implType = /^(?:(?:I|N[a-z])*B[\da-zA-Z]*_)?/;
  for (;;) {
    if (/^_R(?:I|N.)*[MX]/.test(symbol)) at += implType.exec(symbol.slice(at))?.[0].length ?? 0;
    at += disambiguator.exec(symbol.slice(at))?.[0].length ?? 0;
    const next = identifierAt(symbol, at);
    if (next === undefined) return path;
    path.push(next[0]);
    at = next[1];
  }
}
