// Finds the secrets of a user's file and of the files that it imports.

import { pickVariables } from '../../core/process/node-variables.ts';
import { credentialWords, secretsOfVariable, urlPasswordsIn } from '../../core/secrets/find-secrets.ts';
import { sourcesOf, variableNamesIn } from './named-variables.ts';

/** As in `password: process.env.LOGIN`, `Bearer ${process.env.LOGIN}` or `db://app:${process.env.LOGIN}@db`. */
const credentialUses = [
  new RegExp(String.raw`(?:${credentialWords}|bearer)\w*[\s'"\x60:=,\${]{1,8}(?:process\.)?env\.(\w+)`, 'gi'),
  /:\$\{(?:process\.)?env\.(\w+)\}@/g,
];

export function secretsOfModule(file: string, environment = process.env): readonly string[] {
  const sources = sourcesOf([file]);
  const text = sources.join('\n');
  const marked = credentialUses.flatMap((use) => Array.from(text.matchAll(use), ([, name]) => name));
  return [
    ...Object.entries(pickVariables(variableNamesIn(sources), environment)).flatMap(([name, value]) =>
      secretsOfVariable(name, value, marked.includes(name)),
    ),
    ...urlPasswordsIn(text),
  ];
}
