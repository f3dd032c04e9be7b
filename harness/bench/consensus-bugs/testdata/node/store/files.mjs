import fs from 'node:fs';
import { dirname } from 'node:path';

export function syncPath(path) {
  const fd = fs.openSync(path, 'r');
  fs.fsyncSync(fd);
  fs.closeSync(fd);
}

/** Replaces a file atomically and durably. */
export function replaceFile(path, text) {
  fs.writeFileSync(`${path}.tmp`, text, { flush: true });
  fs.renameSync(`${path}.tmp`, path);
  syncPath(dirname(path));
}

export function readJson(path) {
  return fs.existsSync(path) ? JSON.parse(fs.readFileSync(path, 'utf8')) : undefined;
}
