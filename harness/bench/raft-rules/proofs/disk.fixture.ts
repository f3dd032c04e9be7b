// The part of node:fs that the store uses, in memory. Directory changes are durable at once, and contents after a sync.

interface File {
  text: string;
  synced: string;
}

export class Disk {
  readonly #files = new Map<string, File>();

  existsSync(path: string): boolean {
    return this.#files.has(path);
  }

  readFileSync(path: string): string | undefined {
    return this.#files.get(path)?.text;
  }

  openSync(path: string, flags: string): File {
    const file = { text: '', synced: '' };
    if (flags === 'w') this.#files.set(path, file);
    return file;
  }

  writeFileSync(file: File, text: string): void {
    file.text += text;
  }

  fsyncSync(file: File): void {
    file.synced = file.text;
  }

  closeSync(): void {}

  renameSync(from: string, to: string): void {
    const file = this.#files.get(from);
    if (file === undefined) throw new Error(`no such file: ${from}`);
    this.#files.set(to, file);
    this.#files.delete(from);
  }

  losePower(): void {
    for (const file of this.#files.values()) file.text = file.synced;
  }
}
