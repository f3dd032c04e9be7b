// Turns one TypeScript file into JavaScript, with the copy of the compiler that the build puts into the package.
// Node.js itself only strips types, so it cannot run enums, parameter properties or decorators. The lighter loaders (amaro, oxc, sucrase
// and jiti) reject standard decorators or run them wrongly, and tsx needs a native binary, which cannot be bundled.

import { createRequire } from 'node:module';
import type TypeScript from 'typescript-6';
import { scriptPath } from '../../core/process/script-path.ts';

export interface Transpiled {
  readonly format: 'module' | 'commonjs';
  /** With an inline source map. */
  readonly source: string;
}

/** Throws SyntaxError, whose stack begins with `path:line`. */
export function transpile(path: string, text: string): Transpiled {
  const ts = createRequire(import.meta.url)(scriptPath('vendor/typescript.cjs')) as typeof TypeScript;
  const { outputText: source, diagnostics = [] } = ts.transpileModule(text, {
    fileName: path,
    compilerOptions: {
      module: ts.ModuleKind.Preserve,
      target: ts.ScriptTarget.ES2025,
      inlineSourceMap: true,
    },
    reportDiagnostics: true,
    transformers: { before: [keepImportEffects(ts, path)] },
  });
  const [diagnostic] = diagnostics;
  if (diagnostic !== undefined) {
    const error = new SyntaxError(ts.flattenDiagnosticMessageText(diagnostic.messageText, ' '));
    const { line = 0 } = diagnostic.file?.getLineAndCharacterOfPosition(diagnostic.start ?? 0) ?? {};
    error.stack = `${path}:${line + 1}\n${error.stack}`;
    throw error;
  }
  // A project's `type` does not decide, because it describes what the project's own build writes.
  const isCommonJs = path.endsWith('.ts')
    ? /\brequire\(|\bexports\b/.test(source) &&
      !ts.isExternalModule(ts.createSourceFile('output.js', source, ts.ScriptTarget.Latest))
    : path.endsWith('.cts');
  return { format: isCommonJs ? 'commonjs' : 'module', source };
}

/** The compiler removes an import that no value uses. Node.js itself would load that module, and files rely on it. */
function keepImportEffects(
  ts: typeof TypeScript,
  path: string,
): TypeScript.TransformerFactory<TypeScript.SourceFile> {
  const effectOf = (statement: TypeScript.Statement): TypeScript.Statement[] => {
    if (!ts.isImportDeclaration(statement) || statement.importClause?.phaseModifier !== undefined) return [];
    const { moduleSpecifier, attributes } = statement;
    if (!ts.isStringLiteral(moduleSpecifier) || !isLoadable(moduleSpecifier.text, path)) return [];
    return [ts.factory.createImportDeclaration(undefined, undefined, moduleSpecifier, attributes)];
  };
  return () => (file) =>
    ts.factory.updateSourceFile(
      file,
      file.statements.flatMap((statement) => [...effectOf(statement), statement]),
    );
}

/** False for a package that has only types. */
function isLoadable(specifier: string, from: string): boolean {
  try {
    createRequire(from).resolve(specifier);
    return true;
  } catch {
    return false;
  }
}
