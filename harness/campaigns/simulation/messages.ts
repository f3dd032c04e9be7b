// Reads the messages between simulated nodes from a run's saved system calls.

export interface Message {
  /** Nanoseconds since the start of the run. */
  readonly at: number;
  readonly from: string;
  readonly to: string;
  readonly bytes: number;
  /** Its beginning, if it is text. Of HTTP the first line and the body. */
  readonly text?: string;
}

/** In order. `calls`: the saved lines; `beganMs`: the start of the run in their time. */
export async function* messagesIn(
  calls: AsyncIterable<string>,
  nodes: readonly string[],
  beganMs: number,
): AsyncGenerator<Message> {
  const ends = new Map<string, readonly [string, string]>();
  // A message's text is on the line after it.
  let last: Message | undefined;
  for await (const line of calls) {
    if (last !== undefined) {
      const [, text] = /^[\d.]+ text (.*)$/.exec(line) ?? [];
      yield text === undefined ? last : { ...last, text: essenceOf(text) };
    }
    last = undefined;
    const [, one, other, id = ''] = / (\S+) connects to ([^:\s]+)\S* as connection (\d+)$/.exec(line) ?? [];
    if (one !== undefined && other !== undefined) ends.set(id, [one, other]);
    const sent = /^([\d.]+) connection (\d+): (\S+) sends (\d+) bytes/.exec(line);
    if (sent === null) continue;
    const [, ms, connection = '', from = '', bytes] = sent;
    const to = ends.get(connection)?.find((end) => end !== from) ?? '';
    if (nodes.includes(from) && nodes.includes(to))
      last = { at: (Number(ms) - beganMs) * 1e6, from, to, bytes: Number(bytes) };
  }
  if (last !== undefined) yield last;
}

/** `text` has `\\n` for line breaks. */
function essenceOf(text: string): string {
  const [, first, body = ''] = /^([^\\]*HTTP\/1[^\\]*)\\n.*?\\n\\n(.*)$/.exec(text) ?? [];
  return (first === undefined ? text : `${first.replace(/ ?HTTP\/1\.\d ?/, '')} ${body}`)
    .replaceAll('\\n', ' ')
    .trim();
}
