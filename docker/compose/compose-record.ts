// compose.json in a run directory: the project as Compose resolved it, without secrets. Pure.

import type { Json } from '../../checkers/json.ts';
import type { ComposeConfig } from './compose-config.ts';

type Variables = Readonly<Record<string, string>>;

export interface ComposeRecord {
  readonly format: 1;
  /** The shell's variables that the project uses, except secrets. */
  readonly variables: Variables;
  readonly config: Json;
}

const secretName = /pass|pwd|secret|token|key|credential|auth|private|cookie|dsn/i;
const urlPassword = /(?<=:\/\/[^/:@\s]*:)[^/@\s]+(?=@)/g;
const redacted = '***';
/** Shorter values, such as `no` or `1`, occur everywhere. */
const minSecretLength = 4;
/** Compose itself needs these, and they say nothing about the project. */
const machineVariables = ['HOME', 'PATH', 'PWD', 'USER'];

/** The names of the variables that Compose takes from the shell for this project. `source` is the text of its files. */
export function usedVariables(source: string, { services = {} }: ComposeConfig): readonly string[] {
  const interpolated = Array.from(
    source.replaceAll('$$', '').matchAll(/\$\{?([A-Za-z_]\w*)/g),
    ([, name = '']) => name,
  );
  const passedThrough = Object.values(services)
    .flatMap(({ environment = {} }) => Object.keys(environment))
    .filter(
      (name) =>
        !source.includes(`${name}=`) &&
        !new RegExp(String.raw`\b${name.replaceAll(/\W/g, '.')}: *\S`).test(source),
    );
  return [...new Set([...interpolated, ...passedThrough, 'COMPOSE_PROFILES'])].filter(
    (name) => !machineVariables.includes(name),
  );
}

/** `ofShell` has the used variables from the shell, and `ofFile` those from `.env`. */
export function composeRecord(config: ComposeConfig, ofShell: Variables, ofFile: Variables): ComposeRecord {
  const isSecret = ([name, value]: readonly [string, string]) =>
    secretName.test(name) || value.search(urlPassword) >= 0;
  const secrets = [...Object.entries(ofShell), ...Object.entries(ofFile)]
    .filter((entry) => isSecret(entry) && entry[1].length >= minSecretLength)
    .map(([, value]) => value);
  const redact = (key: string, value: unknown): unknown => {
    if (typeof value !== 'string') return value;
    if (secretName.test(key)) return redacted;
    return secrets
      .reduce((text, secret) => text.replaceAll(secret, redacted), value)
      .replaceAll(urlPassword, redacted);
  };
  return {
    format: 1,
    variables: Object.fromEntries(Object.entries(ofShell).filter((entry) => !isSecret(entry))),
    config: JSON.parse(JSON.stringify(config, redact)) as Json,
  };
}
