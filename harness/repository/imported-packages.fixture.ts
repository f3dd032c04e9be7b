// Finds the npm packages that a module or a declaration file needs.

import { isBuiltin } from 'node:module';
import ts from 'typescript-6';

/** The bundler renames `require`. */
const loader = /^(?:import|(?:__)?require(?:\$\d+)?)$/;

export function importedPackages(path: string, code: string): readonly string[] {
  const file = ts.createSourceFile(path, code, ts.ScriptTarget.Latest);
  const specifiers: string[] = [];
  const visit = (node: ts.Node): void => {
    const specifier = specifierOf(node, file);
    if (specifier !== undefined && ts.isStringLiteralLike(specifier)) specifiers.push(specifier.text);
    ts.forEachChild(node, visit);
  };
  visit(file);
  return specifiers
    .filter((specifier) => !specifier.startsWith('node:') && !isBuiltin(specifier))
    .flatMap((specifier) => /^(?:@[\w.-]+\/)?\w[\w.-]*/.exec(specifier) ?? []);
}

function specifierOf(node: ts.Node, file: ts.SourceFile): ts.Node | undefined {
  if (ts.isImportDeclaration(node) || ts.isExportDeclaration(node)) return node.moduleSpecifier;
  if (ts.isImportTypeNode(node) && ts.isLiteralTypeNode(node.argument)) return node.argument.literal;
  if (ts.isCallExpression(node) && loader.test(node.expression.getText(file))) return node.arguments[0];
  return undefined;
}
