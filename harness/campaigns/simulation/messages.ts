// Selects the messages between simulated nodes that relate to operations: those sent while one was open, other than
// background traffic.

export interface Message {
  /** Nanoseconds since the start of the run. */
  readonly at: number;
  readonly from: string;
  readonly to: string;
  readonly bytes: number;
  /** Its beginning, if it is text. Of HTTP the first line and the body. */
  readonly text?: string;
}

export interface OpenTime {
  readonly from: number;
  readonly to: number;
}

/** A message that was also sent at this many other times is considered background traffic. */
const commonCount = 3;

/** `calls`: the saved lines; `beganMs`: the start of the run in their time. */
export async function messagesDuring(
  calls: AsyncIterable<string>,
  nodes: readonly string[],
  beganMs: number,
  open: readonly OpenTime[],
): Promise<readonly Message[]> {
  const elsewhere = new Map<string, number>();
  const found: Message[] = [];
  for await (const message of messagesIn(calls, nodes, beganMs)) {
    if (open.some((time) => message.at >= time.from && message.at <= time.to)) found.push(message);
    else elsewhere.set(kindOf(message), (elsewhere.get(kindOf(message)) ?? 0) + 1);
  }
  return found.filter((message) => (elsewhere.get(kindOf(message)) ?? 0) < commonCount);
}

/** All messages between the nodes, in order. */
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

function kindOf({ from, to, bytes }: Message): string {
  return `${from} ${to} ${bytes}`;
}

/** `text` has `\\n` for line breaks. */
function essenceOf(text: string): string {
  const [, first, body = ''] = /^([^\\]*HTTP\/1[^\\]*)\\n.*?\\n\\n(.*)$/.exec(text) ?? [];
  return (first === undefined ? text : `${first.replace(/ ?HTTP\/1\.\d ?/, '')} ${body}`)
    .replaceAll('\\n', ' ')
    .trim();
}
