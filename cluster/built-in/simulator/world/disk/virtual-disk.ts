// The disk of one machine. Later processes on the machine find everything that was written. After a power loss, only synced data
// is guaranteed. This applies to the content of files and to names in directories.

import { dirname } from 'node:path';
import type { DirectoryLock } from '../../../server/host.ts';
import { StorageError } from '../../../server/storage/storage-error.ts';
import { type Decider, type Decisions, decidersOf } from '../decisions.ts';
import type { ProcessRun } from '../process-run.ts';
import { type DiskProfile, heavyTailed } from '../profile.ts';
import { VirtualFile } from './virtual-file.ts';

/** A change of names in a directory. It is applied to the durable names when the directory is synced. */
interface NameChange {
  readonly directory: string;
  readonly apply: (names: Map<string, VirtualFile>) => void;
}

/** `synced`, `directory-synced`: the data is durable now. Other values: the operation was done, or started (`sync`). */
export type DiskMoment =
  'write' | 'truncate' | 'sync' | 'synced' | 'directory-synced' | 'made' | 'renamed' | 'removed';

interface VirtualDiskOptions {
  /** Name of the machine, which is part of the names of random choices. */
  readonly name: string;
  readonly profile: DiskProfile;
  readonly decisions: Decisions;
}

/** Number of choices reserved for each power loss. */
const choicesPerPowerLoss = 1_000_000;

export class VirtualDisk {
  /** Operations that create or extend a file fail (ENOSPC). */
  isFull = false;
  /** Operations that change anything fail (EROFS). */
  isReadOnly = false;
  /** If set, every sync fails with this error text. */
  syncFailure: string | undefined;
  /** Files were removed or replaced from outside. */
  isDamaged = false;
  /** Called at each step, before the process learns the result. If the process ends then, it never learns it. */
  onMoment: (moment: DiskMoment, path: string) => void = () => {};
  readonly #profile: DiskProfile;
  readonly #decider: (what: string) => Decider;
  #names = new Map<string, VirtualFile>();
  #durable = new Map<string, VirtualFile>();
  #changes: NameChange[] = [];
  readonly #holders = new Map<string, ProcessRun>();
  #syncs = 0;
  #losses = 0;

  constructor({ name, profile, decisions }: VirtualDiskOptions) {
    this.#profile = profile;
    this.#decider = decidersOf(decisions, name);
  }

  /** Number of syncs, including pending ones. */
  get syncs(): number {
    return this.#syncs;
  }

  /** Paths of all files, sorted. */
  get paths(): readonly string[] {
    return [...this.#names.keys()].sort();
  }

  /** Content of a file, synced or not. */
  contents(path: string): Buffer {
    return this.#known(path).read();
  }

  /** Replaces the contents of a file, durably. */
  replace(path: string, bytes: Uint8Array): void {
    const file = this.#known(path);
    file.truncate(0);
    file.write(bytes, 0);
    file.sync(file.changes);
    this.isDamaged = true;
  }

  /** Removes everything in and below a directory, durably. */
  wipe(directory: string): void {
    const isOutside = (path: string): boolean => !path.startsWith(`${directory}/`);
    this.isDamaged ||= this.#names.size > 0;
    this.#changes = this.#changes.filter((change) => change.directory !== directory);
    this.#names = new Map([...this.#names].filter(([path]) => isOutside(path)));
    this.#durable = new Map([...this.#durable].filter(([path]) => isOutside(path)));
  }

  /**
   * Unsynced changes survive at random: each name change independently, and a prefix of each file's
   * changes.
   */
  losePower(): void {
    let n = this.#losses * choicesPerPowerLoss;
    const loss = this.#decider('power-loss');
    this.#losses += 1;
    const surviving = new Map(this.#durable);
    for (const { apply } of this.#changes) {
      if (loss.amount(n++, (draw) => (draw < 0.5 ? 0 : 1)) === 1) apply(surviving);
    }
    this.#changes = [];
    for (const file of surviving.values()) {
      file.losePower(loss, n);
      n += 2;
    }
    this.#names = surviving;
    this.#durable = new Map(surviving);
  }

  /**
   * The duration of the next sync, in microseconds. This member and all below are for
   * process-disk.ts only.
   */
  nextSyncUs(): number {
    const n = this.#syncs;
    this.#syncs += 1;
    const { minSyncUs, spreadSyncUs, tailSyncUs, stallProbability, stallUs } = this.#profile;
    const us = this.#decider('sync').amount(
      n,
      (draw) => minSyncUs + heavyTailed(draw, spreadSyncUs, tailSyncUs),
    );
    if (stallProbability === 0 || !this.#decider('stall').happens(n, stallProbability)) return us;
    return us + this.#decider('stall-us').amount(n, (draw) => Math.floor(draw * stallUs));
  }

  get nameUs(): number {
    return this.#profile.nameUs;
  }

  has(path: string): boolean {
    return this.#names.has(path);
  }

  list(directory: string): readonly string[] {
    const inside = [...this.#names.keys()].filter((path) => dirname(path) === directory);
    return inside.map((path) => path.slice(directory.length + 1));
  }

  openFile(path: string): VirtualFile {
    const known = this.#names.get(path);
    if (known !== undefined) return known;
    this.checkChange('open', path, true);
    const file = new VirtualFile();
    this.#change(path, (names) => names.set(path, file));
    this.onMoment('made', path);
    return file;
  }

  rename(from: string, to: string): void {
    this.checkChange('rename', from, false);
    const file = this.#known(from);
    this.#change(to, (names) => {
      if (names.get(from) === file) names.delete(from);
      names.set(to, file);
    });
    this.onMoment('renamed', to);
  }

  remove(path: string): void {
    this.checkChange('unlink', path, false);
    const file = this.#known(path);
    this.#change(path, (names) => {
      if (names.get(path) === file) names.delete(path);
    });
    this.onMoment('removed', path);
  }

  syncDirectory(directory: string): void {
    for (const change of this.#changes) if (change.directory === directory) change.apply(this.#durable);
    this.#changes = this.#changes.filter((change) => change.directory !== directory);
    this.onMoment('directory-synced', directory);
  }

  lock(directory: string, processRun: ProcessRun): DirectoryLock {
    const holder = this.#holders.get(directory);
    if (holder?.isAlive) {
      throw new StorageError(`${directory}: process ${holder.pid} uses this data directory`);
    }
    this.#holders.set(directory, processRun);
    return {
      release: () => {
        if (this.#holders.get(directory) === processRun) this.#holders.delete(directory);
      },
    };
  }

  /** Throws the error that the operating system would report. */
  checkChange(call: string, path: string, needsSpace: boolean): void {
    if (this.isReadOnly) throw diskError('EROFS', 'read-only file system', call, path);
    if (needsSpace && this.isFull) throw diskError('ENOSPC', 'no space left on device', call, path);
  }

  checkSync(call: string, path: string): void {
    if (this.syncFailure !== undefined) throw diskError('EIO', this.syncFailure, call, path);
  }

  #known(path: string): VirtualFile {
    const file = this.#names.get(path);
    if (file === undefined) throw diskError('ENOENT', 'no such file or directory', 'open', path);
    return file;
  }

  #change(path: string, apply: NameChange['apply']): void {
    apply(this.#names);
    this.#changes.push({ directory: dirname(path), apply });
  }
}

function diskError(code: string, text: string, syscall: string, path: string): Error {
  return Object.assign(new Error(`${code}: ${text}, ${syscall} '${path}'`), { code, syscall, path });
}
