// Lets Node import users' TypeScript files. Newer versions do that natively; older ones need the `typescript` package.

import { createRequire, register } from 'node:module';
import { pathToFileURL } from 'node:url';
import { UsageError } from '../../core/errors.ts';

/** Runs in a thread of its own, with the path of the compiler. */
const hooks = `
import { fileURLToPath } from 'node:url';
let compiler;
export async function initialize(path) { compiler = (await import(path)).default; }
export async function load(url, context, next) {
  if (!/\\.m?ts$/.test(new URL(url).pathname)) return next(url, context);
  const { source } = await next(url, { ...context, format: 'module' });
  const { ESNext } = compiler.ModuleKind;
  const compilerOptions = { module: ESNext, target: compiler.ScriptTarget.ES2022, inlineSourceMap: true };
  const options = { fileName: url, compilerOptions, reportDiagnostics: true };
  const { outputText, diagnostics: [diagnostic] } = compiler.transpileModule(String(source), options);
  if (diagnostic !== undefined) {
    const error = new SyntaxError(compiler.flattenDiagnosticMessageText(diagnostic.messageText, ' '));
    // As newer versions of Node report it.
    const { line } = diagnostic.file.getLineAndCharacterOfPosition(diagnostic.start);
    error.stack = fileURLToPath(url) + ':' + (line + 1) + '\\n' + error.stack;
    throw error;
  }
  return { format: 'module', source: outputText, shortCircuit: true };
}`;

let isRegistered = false;

/** `path`: the absolute path of the file that will be imported. */
export function prepareTypeScript(path: string, flag: string): void {
  if (isRegistered || stripsTypes()) return;
  const compiler = findCompiler(path);
  if (compiler === undefined) throw new UsageError(`${flag} ${path}: ${whyNoTypeScript(path)}`);
  register(`data:text/javascript,${encodeURIComponent(hooks)}`, import.meta.url, {
    data: pathToFileURL(compiler).href,
  });
  process.setSourceMapsEnabled(true);
  isRegistered = true;
}

/** Undefined if the TypeScript file at this absolute path can be loaded. */
export function whyNoTypeScript(path: string): string | undefined {
  if (stripsTypes() || findCompiler(path) !== undefined) return undefined;
  return `Node ${process.versions.node} cannot load TypeScript by itself: run "npm install --save-dev typescript@5" in your project, or use Node 22.18 or newer`;
}

function stripsTypes(): boolean {
  return Boolean((process.features as { typescript?: unknown }).typescript);
}

function findCompiler(path: string): string | undefined {
  try {
    return createRequire(path).resolve('typescript');
  } catch {
    return undefined;
  }
}
