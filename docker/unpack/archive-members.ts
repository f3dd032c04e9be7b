import { readFileSync, statSync } from 'node:fs';
import { posix } from 'node:path';
import * as v from 'valibot';
import { errorText } from '../../harness/core/error-text.ts';

const maxJsonBytes = 16 * 2 ** 20;

export class MissingMemberError extends Error {}

/** An image archive's members by name. They are stored under numbers, so their names never reach the file system. */
export class Members {
  readonly files = new Map<string, string>();
  readonly links = new Map<string, string>();

  find(name: string): string | undefined {
    const normal = posix.join('/', name);
    return this.files.get(this.links.get(normal) ?? normal);
  }

  file(name: string): string {
    const file = this.find(name);
    if (file === undefined) throw new MissingMemberError(`it lacks ${name}`);
    return file;
  }

  json<Schema extends v.GenericSchema>(name: string, schema: Schema): v.InferOutput<Schema> {
    const file = this.file(name);
    if (statSync(file).size > maxJsonBytes) throw new Error(`its ${name} is too large`);
    try {
      return v.parse(schema, JSON.parse(readFileSync(file, 'utf8')));
    } catch (error) {
      throw new Error(`its ${name} is invalid: ${errorText(error)}`, { cause: error });
    }
  }
}
