// Checks a history file as a user's program does, with `check` or with `OnlineChecker`.

import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { areExplained } from '../../../checkers/known-violations.ts';
import type * as checker from '../../checker.ts';
import type * as library from '../../library.ts';
import type { LibraryCheck } from './cell.ts';

export interface LibraryTask extends LibraryCheck {
  readonly directory: string;
  readonly file: string;
  readonly timeMs: number;
}

/** Returns the verdict, which is `valid` if all violations are known ones and nothing else is left unchecked. */
export async function checkWithLibrary({
  via,
  directory,
  file,
  known,
  timeMs,
  ...task
}: LibraryTask): Promise<string> {
  // By the package's name, which leads to the bundles that users load.
  const entryPoint = via === 'online' ? 'faultline' : 'faultline/checker';
  const api = (await import(entryPoint)) as typeof checker & Pick<typeof library, 'OnlineChecker'>;
  const model: checker.CustomModel<unknown> = task.model.startsWith('.')
    ? (await import(pathToFileURL(resolve(directory, task.model)).href)).default
    : Reflect.get(api, task.model)();
  const { history } = await api.readHistoryFile(resolve(directory, file));
  if (via === 'online') {
    const online = new api.OnlineChecker(model);
    for (const op of history) online.append(op);
    const { validity } = online.finish();
    return validity === 'valid so far' ? 'valid' : validity;
  }
  const result = await api.check(
    history,
    model,
    api.budget({ timeMs }),
    known === undefined ? {} : { known },
  );
  if (!areExplained(result.counterexamples ?? [], known ?? [])) return result.validity;
  return result.checklist?.some(({ name }) => name === 'other violations') === true ? 'unknown' : 'valid';
}

if (import.meta.main)
  process.stdout.write(await checkWithLibrary(JSON.parse(process.argv[2] ?? '') as LibraryTask));
