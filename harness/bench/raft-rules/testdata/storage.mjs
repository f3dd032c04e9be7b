// Raft's persistent state, in one file of checksummed JSON lines.
// Every method that changes the state returns only once the change is on disk.
import { createHash } from 'node:crypto';

const checksum = (text) => createHash('sha256').update(text).digest('hex').slice(0, 8);

function encode(record) {
  const json = JSON.stringify(record);
  return `${checksum(json)} ${json}\n`;
}

// Returns the records before the first torn one, which was never acknowledged.
function readRecords(fs, path) {
  if (!fs.existsSync(path)) return [];
  const records = [];
  for (const line of fs.readFileSync(path, 'utf8').split('\n')) {
    const json = line.slice(9);
    if (line.slice(0, 8) !== checksum(json)) break;
    records.push(JSON.parse(json));
  }
  return records;
}

function syncDirectory(fs, directory) {
  const fd = fs.openSync(directory, 'r');
  fs.fsyncSync(fd);
  fs.closeSync(fd);
}

export class Storage {
  vote = { currentTerm: 0, votedFor: null };
  snapshot = { lastIncludedIndex: 0, lastIncludedTerm: 0, data: {} };
  // The entries that follow the snapshot.
  entries = [];
  #fs;
  #directory;
  #fd;

  constructor(fs, directory) {
    this.#fs = fs;
    this.#directory = directory;
    for (const record of readRecords(fs, `${directory}/raft.log`)) this.#replay(record);
    // This drops a torn tail, and syncs whatever a killed process left unsynced.
    this.#rewrite();
  }

  get lastIndex() {
    return this.snapshot.lastIncludedIndex + this.entries.length;
  }

  get lastTerm() {
    return this.termAt(this.lastIndex);
  }

  entryAt(index) {
    return this.entries[this.#offset(index)];
  }

  // Returns undefined for an index before the snapshot or after the log.
  termAt(index) {
    const { lastIncludedIndex, lastIncludedTerm } = this.snapshot;
    return index === lastIncludedIndex ? lastIncludedTerm : this.entryAt(index)?.term;
  }

  entriesFrom(index, limit) {
    return this.entries.slice(this.#offset(index), this.#offset(index) + limit);
  }

  saveVote(currentTerm, votedFor) {
    this.#append({ vote: { currentTerm, votedFor } });
  }

  // Replaces everything from `index` on with `entries`.
  saveEntries(index, entries) {
    this.#append({ index, entries });
  }

  // Keeps the entries after the snapshot only if the log agrees with it.
  saveSnapshot(snapshot) {
    const { lastIncludedIndex, lastIncludedTerm } = snapshot;
    const agrees = this.termAt(lastIncludedIndex) === lastIncludedTerm;
    this.entries = agrees ? this.entriesFrom(lastIncludedIndex + 1, Infinity) : [];
    this.snapshot = snapshot;
    this.#rewrite();
  }

  #offset(index) {
    return index - this.snapshot.lastIncludedIndex - 1;
  }

  #replay({ vote, snapshot, index, entries }) {
    if (vote) this.vote = vote;
    if (snapshot) this.snapshot = snapshot;
    if (entries) this.entries.splice(this.#offset(index), Infinity, ...entries);
  }

  #append(record) {
    this.#fs.writeFileSync(this.#fd, encode(record));
    this.#fs.fsyncSync(this.#fd);
    this.#replay(record);
  }

  // Atomically replaces the file with one record that holds the whole state.
  #rewrite() {
    const { vote, snapshot, entries } = this;
    const path = `${this.#directory}/raft.log`;
    if (this.#fd !== undefined) this.#fs.closeSync(this.#fd);
    this.#fd = this.#fs.openSync(`${path}.new`, 'w');
    this.#append({ vote, snapshot, index: snapshot.lastIncludedIndex + 1, entries });
    this.#fs.renameSync(`${path}.new`, path);
    syncDirectory(this.#fs, this.#directory);
  }
}
