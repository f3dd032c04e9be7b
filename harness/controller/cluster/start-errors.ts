// Node processes that could not start. The cause is the machine or the command line, or else may be the store.

import { dirname } from 'node:path';
import {
  errorExcerpt,
  errorLine,
  logStart,
  logTail,
  saysPortIsTaken,
  significantLines,
} from '../../core/crash-logs/process-log.ts';
import type { Node, UnexpectedExit } from '../../core/environment.ts';
import { EnvironmentError, FailedStartError } from '../../core/errors.ts';

/** The exit codes that a shell, `env` and the dynamic loader use for "not executable" and "not found". */
const notRun: readonly (number | null)[] = [126, 127];
const quotedLines = 5;
const cannotOpen = /no such file|cannot find|can'?t open|cannot open|unable to access|permission denied/i;
/** The dynamic loader's error for a binary that was linked against a newer C or C++ library. */
const missingSymbolVersion = /version `(?:GLIBC|GLIBCXX|CXXABI)_[\w.]+' not found \(required by /;

/** Undefined if the process did start, in which case its exit is a crash. */
export function startError(
  exit: UnexpectedExit,
  ports: readonly string[],
  node: Node | undefined,
): EnvironmentError | undefined {
  const { node: name, code, lastWords } = exit;
  if (saysPortIsTaken(lastWords)) return portIsTaken(exit, ports, node);
  const cause = errorLine(lastWords);
  if (missingSymbolVersion.test(cause)) return librariesAreTooOld(name, cause, node);
  if (!notRun.includes(code) && !(cannotOpen.test(cause) && namesProcess(cause, node))) return undefined;
  const hint = /loading shared libraries/.test(cause)
    ? '. If it needs LD_LIBRARY_PATH, set that in `start`'
    : '';
  return new EnvironmentError(
    `its process could not be started (exit code ${code})${cause === '' ? '' : `: ${cause}`}${hint}`,
    { node: name },
  );
}

/** Whether an interpreter's error names a file on its command line. The store's data files are the store's own concern. */
function namesProcess(cause: string, node: Node | undefined): boolean {
  const files = (node?.argv ?? []).flatMap((word) => word.split(/\s+/)).filter((word) => /[/\\]/.test(word));
  return files.some((file) => !file.includes(node?.dataDirectory ?? '') && cause.includes(file));
}

function librariesAreTooOld(name: string, cause: string, node: Node | undefined): EnvironmentError {
  const remedy =
    node?.image === undefined
      ? 'in Docker, name an image like the system that built it with --base-image'
      : 'build it on the base of its image';
  return new EnvironmentError(
    `its binary needs a newer glibc or libstdc++ than the node has: ${cause}. Link it statically, or ${remedy}`,
    { node: name },
  );
}

function portIsTaken(
  { node: name, lastWords }: UnexpectedExit,
  ports: readonly string[],
  node: Node | undefined,
): EnvironmentError {
  const given = ports.flatMap((port) => node?.listen(port).port ?? []);
  const taken = given.find((port) => new RegExp(`\\b${port}\\b`).test(lastWords));
  const cause = errorLine(lastWords);
  return new EnvironmentError(
    taken === undefined
      ? `its process exited because a port was in use: ${cause}. Check that it listens only on the ports it was given (${given.join(', ')}), or list its fixed ports in the adapter's localhostPorts`
      : `its process exited because another process or connection was using port ${taken}: ${cause}. Run the test again`,
    { node: name },
  );
}

export function neverServed(
  { node, code, signal, lastWords }: UnexpectedExit,
  logFile: string | undefined,
): EnvironmentError {
  const start = logFile === undefined ? '' : logStart(logFile);
  const log = start.length > lastWords.length ? start : lastWords;
  const cause = errorLine(log);
  const excerpt = errorExcerpt(log);
  const hint = code === 0 ? '. If it daemonizes, run it in the foreground' : relativePathHint(cause, logFile);
  return new FailedStartError(
    `it exited during startup with ${signal ?? `exit code ${code}`}${cause === '' ? '' : `: ${cause}`}${hint}${seeLog(logFile)}`,
    // A single line is in the message.
    { node, ...(excerpt.length > 1 && { log: excerpt }) },
  );
}

/** For a file that was looked for directly in the node's working directory, which holds its log. */
function relativePathHint(cause: string, logFile: string | undefined): string {
  const [, rest] = logFile === undefined ? [] : cause.split(`${dirname(logFile)}/`);
  return rest !== undefined && !rest.startsWith('data') && cannotOpen.test(cause)
    ? '. Each node runs in a directory of its own, so `start` must use absolute paths'
    : '';
}

/** The error, with the last lines of the node's log. */
export function withLogOf(
  { name, logFiles: [file] }: Pick<Node, 'name' | 'logFiles'>,
  error: EnvironmentError,
): EnvironmentError {
  const log = file === undefined ? [] : significantLines(logTail(file, 0)).slice(-quotedLines);
  if (log.length === 0 || (error.log?.length ?? 0) > 0) return error;
  const SameError = error instanceof FailedStartError ? FailedStartError : EnvironmentError;
  return new SameError(error.message, { node: name, log, cause: error.cause });
}

/** A clause that names the node's ports if its client port is not among them. Empty otherwise, or if they cannot be seen. */
export async function otherPortsClause(node: Node): Promise<string> {
  try {
    const reachable = node.boundPorts?.() ?? (await node.listeningPorts?.()) ?? [];
    const { port } = node.listen('client');
    if (reachable.includes(port)) return '';
    const loopback = (await node.listeningPorts?.('loopback')) ?? [];
    const advice =
      '; if its nodes expect each other on fixed ports of localhost, list those in the adapter, as in localhostPorts: (number) => ({ client: 8100 + number })';
    if (loopback.includes(port))
      return `; ${node.name} listens on port ${port} only on localhost, which clients cannot reach, so bind it to 0.0.0.0`;
    const places = [
      ...(reachable.length === 0 ? [] : [portsText(reachable)]),
      ...(loopback.length === 0 ? [] : [`${portsText(loopback)} of localhost`]),
    ];
    return places.length === 0
      ? ''
      : `; ${node.name} listens on ${places.join(' and ')}, but clients use ${port}${node.image === undefined ? advice : ''}`;
  } catch {
    // The node may be gone, and the error that this clause explains matters more.
    return '';
  }
}

function portsText(ports: readonly number[]): string {
  const distinct = [...new Set(ports)].sort((a, b) => a - b);
  return `${distinct.length === 1 ? 'port' : 'ports'} ${distinct.join(', ')}`;
}

/** Names the file from the run directory, because a trial's directory is temporary, and any other may be moved. */
export function seeLog(file: string | undefined): string {
  if (file === undefined) return '';
  const inRun = /(?<=\/)nodes\/[^/]+\/[^/]+$/.exec(file)?.[0];
  return `; see ${inRun === undefined ? file : `the run's ${inRun}`}`;
}
