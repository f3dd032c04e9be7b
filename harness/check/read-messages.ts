// Reads the messages of a run directory that its report shows.

import { existsSync } from 'node:fs';
import { parseJson } from '../../checkers/json.ts';
import { RelevantMessages } from '../../reports/model/logs/relevant-messages.ts';
import { messagesFile } from '../environments/messages/message-journal.ts';
import type { PassedMessage } from '../environments/messages/message-network.ts';
import { fileInDirectory } from '../run-directory/file-in-directory.ts';
import type { TestRun } from '../run-directory/finished-run.ts';
import type { SeenMessage } from '../run-directory/watched-nodes.ts';
import { readLogLines } from './read-log-lines.ts';

const maxBodyLength = 200;

/** `startMs`: the start of the history, in milliseconds since 1970. */
export async function readMessages(
  run: TestRun,
  directory: string,
  startMs: number,
): Promise<readonly SeenMessage[]> {
  const file = await fileInDirectory(directory, messagesFile);
  const relevant = new RelevantMessages(run);
  if (relevant.isFull || !existsSync(file)) return [];
  const timeOf = (ms: number): number => (ms - startMs) * 1e6;
  for await (const { text } of readLogLines(file)) {
    const { src, dest, body, cutOff, sentMs, arrivedMs } = Object(
      parseJson(text),
    ) as Partial<PassedMessage> & {
      readonly cutOff?: string;
    };
    if (src === undefined || dest === undefined || body === undefined || sentMs === undefined) continue;
    const seen = {
      from: src,
      to: dest,
      time: timeOf(sentMs),
      ...(arrivedMs !== undefined && { arrived: timeOf(arrivedMs) }),
      text: (cutOff ?? JSON.stringify(body)).slice(0, maxBodyLength),
    };
    relevant.offer(seen, body);
    if (relevant.isFull) break;
  }
  return relevant.kept;
}
