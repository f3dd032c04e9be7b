// Streams files out of a container to this machine's disk, through the engine. The container need not be running.

import { appendFileSync, writeFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { addAbortSignal, type Readable } from 'node:stream';
import { EnvironmentError } from '../../harness/core/errors.ts';
import { type FileSet, listFiles } from '../../harness/core/output-files.ts';
import type { Shell } from '../../harness/core/process/shell.ts';
import type { Engine } from '../engine/engine.ts';
import { type EntrySink, readTar, type TarEntry } from '../unpack/tar-entries.ts';

const timeoutMs = 300_000;

export class ContainerFiles {
  readonly #engine: Engine;
  readonly #container: string;
  #lastTurn: Promise<unknown> = Promise.resolve();

  constructor(engine: Engine, container: string) {
    this.#engine = engine;
    this.#container = container;
  }

  /** Nothing else is downloaded while `work` runs. A download needs the container, and keeps all of its volumes mounted. */
  exclusively<T>(work: () => Promise<T>): Promise<T> {
    const turn = this.#lastTurn.then(work);
    this.#lastTurn = turn.catch(() => undefined);
    return turn;
  }

  /** Without a shell to list the files, the engine has to send their whole directory. Throws EnvironmentError. */
  async copy(files: FileSet, target: string, shell: Shell | undefined): Promise<void> {
    if (shell !== undefined && (await this.#copyListed(files, target, shell))) return;
    const exists = await this.#download(files.directory, (archive, signal) =>
      saveMatching(archive, files.prefix, target, signal),
    );
    if (!exists)
      throw new EnvironmentError(`${this.#container}: the container or its ${files.directory} is gone`);
  }

  /** False if a file was renamed before it could be copied. */
  async #copyListed(files: FileSet, target: string, shell: Shell): Promise<boolean> {
    for (const name of await listFiles(files, async (script) => (await shell.run(script)).stdout)) {
      const exists = await this.#download(posix.join(files.directory, name), (archive, signal) =>
        saveOnlyFile(archive, join(target, name), signal),
      );
      if (!exists) return false;
    }
    return true;
  }

  /** False if the container has no such path. */
  #download(path: string, save: (archive: Readable, signal: AbortSignal) => Promise<void>): Promise<boolean> {
    return this.exclusively(async () => {
      const what = `copy ${path} out of the container ${this.#container}`;
      const archive = await this.#engine.find(what, (docker) =>
        docker.getContainer(this.#container).getArchive({ path }),
      );
      if (archive === undefined) return false;
      // The engine keeps the container locked until the stream is closed.
      const stop = new AbortController();
      const stream = addAbortSignal(stop.signal, archive as Readable);
      await this.#engine
        .attempt(what, () => save(stream, stop.signal), timeoutMs)
        .finally(() => stop.abort());
      return true;
    });
  }
}

async function saveOnlyFile(archive: Readable, file: string, signal: AbortSignal): Promise<void> {
  let isComplete = false;
  const onEntry = (): EntrySink => fileSink(file, () => void (isComplete = true));
  await readTar(archive, onEntry, signal).catch((error: unknown) => {
    // An engine may break the archive off after a file that has grown since its size was sent.
    if (!isComplete) throw error;
  });
}

async function saveMatching(
  archive: Readable,
  prefix: string,
  target: string,
  signal: AbortSignal,
): Promise<void> {
  const onEntry = ({ type, path }: TarEntry): EntrySink | undefined => {
    const [, name = '', ...below] = path.split('/');
    const matches = type === 'File' && below.length === 0 && name.startsWith(prefix);
    return matches ? fileSink(join(target, name)) : undefined;
  };
  await readTar(archive, onEntry, signal);
}

function fileSink(file: string, end = (): void => {}): EntrySink {
  writeFileSync(file, '');
  return { write: (chunk) => appendFileSync(file, chunk), end };
}
