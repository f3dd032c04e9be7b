// Turns the event stream of a build into one line for each step, and one line for an error.

import { stripVTControlCharacters } from 'node:util';
import { EnvironmentError } from '../../harness/core/errors.ts';

/** An event of a pull or a build. Engines use either form of the error. */
export interface ProgressEvent {
  readonly error?: string;
  readonly errorDetail?: { readonly message?: string };
}

export interface BuildEvent extends ProgressEvent {
  readonly stream?: string;
  readonly aux?: { readonly ID?: string };
}

export function errorOf({ error, errorDetail }: ProgressEvent): string | undefined {
  if (error === undefined && errorDetail === undefined) return undefined;
  return error || errorDetail?.message || 'an error with no message';
}

const stepLine = /^Step (\d+)\/(\d+) : (.*)$/;
const machineTalk = /^(?:Step \d|--->|Removing intermediate container|Successfully )/;
const noWayOut =
  /^err:\d|could ?n[o']t resolve|failure resolving|unable to connect|failed to fetch|could not connect/i;
const longestStep = 60;
/** Lines of apt-get: how many packages it installs, and each of them, first when it is unpacked. */
const packageCount = /^\d+ upgraded, (\d+) newly installed/;
const unpacking = /^Unpacking (\S+)/;
const packageNoteMs = 5_000;

export class BuildProgress {
  readonly #note: (text: string) => void;
  #step = 'before its first step';
  #lastLine = '';
  #error: string | undefined;
  #id: string | undefined;
  #missesNetwork = false;
  #packages = { count: 0, unpacked: 0, notedAt: 0 };

  constructor(note: (text: string) => void) {
    this.#note = note;
  }

  add(event: BuildEvent): void {
    this.#id = event.aux?.ID ?? this.#id;
    this.#error = errorOf(event) ?? this.#error;
    // A build step's stderr contains color codes.
    const text = stripVTControlCharacters(event.stream ?? '');
    for (const line of text.split('\n')) this.#addLine(line.trim());
  }

  #addLine(line: string): void {
    const [, number, of, instruction = ''] = stepLine.exec(line) ?? [];
    if (number !== undefined) {
      this.#step = `step ${number} of ${of} (${shortened(instruction)})`;
      this.#lastLine = '';
      this.#note(this.#step);
    } else if (line !== '' && !machineTalk.test(line)) {
      this.#lastLine = line;
      this.#missesNetwork ||= noWayOut.test(line);
      this.#addPackage(line);
    }
  }

  /** A line every few seconds, since there may be hundreds of packages. */
  #addPackage(line: string): void {
    const [, count] = packageCount.exec(line) ?? [];
    if (count !== undefined) this.#packages = { count: Number(count), unpacked: 0, notedAt: 0 };
    const [, name] = unpacking.exec(line) ?? [];
    if (name === undefined) return;
    this.#packages.unpacked += 1;
    const now = performance.now();
    if (this.#packages.notedAt !== 0 && now - this.#packages.notedAt < packageNoteMs) return;
    this.#packages.notedAt = now;
    this.#note(`installing ${name} (package ${this.#packages.unpacked} of ${this.#packages.count})`);
  }

  /** The id of the image. Throws EnvironmentError, in one line, if the build failed; `whatElse` is advice for a build without network. */
  imageId(name: string, whatElse: string): string {
    if (this.#id !== undefined && this.#error === undefined) return this.#id;
    const reason = this.#lastLine || this.#error || 'the engine gave no reason';
    const advice = this.#missesNetwork
      ? `; the build cannot reach the Debian package mirror: ${whatElse}`
      : imageAdvice(reason);
    throw new EnvironmentError(
      `could not build the image ${name}: ${this.#step} failed: ${reason.replaceAll(/\s+/g, ' ').trim()}${advice}`,
    );
  }
}

/** A base image that lacks root, a shell or Node.js is probably the store's own. */
function imageAdvice(dockerError: string): string {
  const isBare = /unable to find user root|\/bin\/sh.*no such file|base image has no node/.test(dockerError);
  return isBare ? "; to run your store's own image, pass it with --image instead of --base-image" : '';
}

/** A step may be a whole script, with its lines joined. */
function shortened(instruction: string): string {
  const plain = instruction.replaceAll(/\s+/g, ' ').trim();
  return plain.length <= longestStep ? plain : `${plain.slice(0, longestStep - 1)}…`;
}
