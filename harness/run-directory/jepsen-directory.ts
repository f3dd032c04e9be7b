// Finds the history in a Jepsen test directory: store/NAME/TIME, or a parent with a link to the latest test.

import { existsSync } from 'node:fs';
import { join } from 'node:path';

/** The most detailed format comes first. The binary `test.jepsen` is found only so that `check` can say what to pass instead. */
const names = ['history.edn', 'history.txt', 'jepsen.log', 'test.jepsen'].flatMap((name) => [
  name,
  `${name}.gz`,
]);

/** The path of the history file; undefined if this is not a Jepsen directory. */
export function historyOfJepsen(directory: string): string | undefined {
  if (existsSync(join(directory, 'run.json'))) return undefined;
  const files = [directory, join(directory, 'latest')].flatMap((place) =>
    names.map((name) => join(place, name)),
  );
  return files.find((file) => existsSync(file));
}
