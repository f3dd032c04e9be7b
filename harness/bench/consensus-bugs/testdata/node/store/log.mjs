import fs from 'node:fs';
import { setImmediate } from 'node:timers/promises';
import { promisify } from 'node:util';
import { crc32 } from 'node:zlib';
import { syncPath } from './files.mjs';

const fdatasync = promisify(fs.fdatasync);
const checksum = (json) => crc32(json).toString(16).padStart(8, '0');

function encode(entry) {
  const json = JSON.stringify(entry);
  return `${checksum(json)} ${json}\n`;
}

/** Returns the entries before the first incomplete or damaged record, and where each ends. */
function decode(bytes) {
  const entries = [];
  const ends = [];
  for (let start = 0, end; (end = bytes.indexOf('\n', start)) >= 0; start = end + 1) {
    const json = bytes.toString('utf8', start + 9, end);
    if (!json || bytes.toString('utf8', start, start + 8) !== checksum(json)) break;
    entries.push(JSON.parse(json));
    ends.push(end + 1);
  }
  return { entries, ends };
}

/** The log, in memory and in segment files. Only the last segment can have unsynced records. */
export class Log {
  /** The index and term of the entry before the first one in memory. */
  base;
  entries = [];
  durableIndex = 0;
  #directory;
  #segmentEntries;
  #segments = [];
  #fd;
  #flushing;
  #flushIndex = 0;

  constructor(directory, segmentEntries, snapshot) {
    this.#directory = directory;
    this.#segmentEntries = segmentEntries;
    const stored = this.#readSegments();
    const first = this.#segments[0]?.first ?? 1;
    if (first > snapshot.index + 1) throw new Error(`the log lacks entries before ${first}`);
    const follows = first === snapshot.index + 1;
    if (this.#segments.length > 0 && (follows || stored[snapshot.index - first]?.term === snapshot.term)) {
      this.base = { index: snapshot.index, term: snapshot.term };
      this.entries = stored.slice(snapshot.index + 1 - first);
      this.#openLastSegment();
      fs.fdatasyncSync(this.#fd);
      this.durableIndex = this.lastIndex;
    } else {
      this.reset(snapshot);
    }
  }

  get lastIndex() {
    return this.base.index + this.entries.length;
  }

  get lastTerm() {
    return this.termAt(this.lastIndex);
  }

  at(index) {
    return this.entries[index - this.base.index - 1];
  }

  termAt(index) {
    return index === this.base.index ? this.base.term : this.at(index)?.term;
  }

  append(entry) {
    if (this.#segments.at(-1).ends.length >= this.#segmentEntries) {
      fs.fdatasyncSync(this.#fd);
      this.#createSegment();
    }
    const record = encode(entry);
    fs.writeFileSync(this.#fd, record);
    const { ends } = this.#segments.at(-1);
    ends.push((ends.at(-1) ?? 0) + Buffer.byteLength(record));
    this.entries.push(entry);
  }

  /** Resolves once the entries up to this index are durable or gone. Callers share each sync. */
  async sync(index) {
    while (this.durableIndex < Math.min(index, this.lastIndex)) {
      await (this.#flushing ??= this.#flush());
    }
  }

  /** Removes this entry and all later ones. */
  truncate(index) {
    while (this.#segments.at(-1).first > index) this.#removeSegment(this.#segments.pop());
    const segment = this.#segments.at(-1);
    segment.ends.length = index - segment.first;
    this.#openLastSegment();
    fs.ftruncateSync(this.#fd, segment.ends.at(-1) ?? 0);
    fs.fdatasyncSync(this.#fd);
    this.entries.length = index - this.base.index - 1;
    this.durableIndex = this.#flushIndex = this.lastIndex;
  }

  /** Removes the entries up to this index, which a durable snapshot must cover. */
  compact(index) {
    if (index <= this.base.index) return;
    const term = this.termAt(index);
    this.entries = this.entries.slice(index - this.base.index);
    this.base = { index, term };
    while (this.#segments[1]?.first <= index + 1) this.#removeSegment(this.#segments.shift());
  }

  /** Removes all entries, and continues after a durable snapshot. */
  reset({ index, term }) {
    while (this.#segments.length > 0) this.#removeSegment(this.#segments.pop());
    this.base = { index, term };
    this.entries = [];
    this.durableIndex = this.#flushIndex = index;
    this.#createSegment();
  }

  async #flush() {
    await setImmediate();
    this.#flushIndex = this.lastIndex;
    await fdatasync(this.#fd);
    this.durableIndex = Math.max(this.durableIndex, this.#flushIndex);
    this.#flushing = undefined;
  }

  #readSegments() {
    const names = fs.readdirSync(this.#directory).filter((name) => name.startsWith('log-'));
    const stored = [];
    for (const name of names.toSorted()) {
      const path = `${this.#directory}/${name}`;
      const first = Number(name.slice('log-'.length));
      const previous = this.#segments.at(-1);
      if (previous && previous.first + previous.ends.length !== first) {
        throw new Error(`the log is damaged before ${name}`);
      }
      const { entries, ends } = decode(fs.readFileSync(path));
      this.#segments.push({ path, first, ends });
      stored.push(...entries);
    }
    const last = this.#segments.at(-1);
    if (last) fs.truncateSync(last.path, last.ends.at(-1) ?? 0);
    return stored;
  }

  #createSegment() {
    const first = this.lastIndex + 1;
    const path = `${this.#directory}/log-${String(first).padStart(12, '0')}`;
    this.#segments.push({ path, first, ends: [] });
    this.#openLastSegment();
    syncPath(this.#directory);
  }

  #openLastSegment() {
    const old = this.#fd;
    this.#fd = fs.openSync(this.#segments.at(-1).path, 'a');
    if (old !== undefined) Promise.resolve(this.#flushing).then(() => fs.closeSync(old));
  }

  #removeSegment({ path }) {
    fs.unlinkSync(path);
    syncPath(this.#directory);
  }
}
