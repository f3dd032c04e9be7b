// Rewrites DNS messages, whose format is in RFC 1035, section 4.1. Pure.

export const dnsHeaderBytes = 12;
const [flagsAt, answerCountAt] = [2, 6];
const nxdomain = 3;
const typeA = 1;
const namePointer = 0xc0;

/** The query with the flags of a reply. */
export function noSuchName(query: Buffer): Buffer {
  const [isReply, recursionDesired, recursionAvailable] = [0x8000, 0x0100, 0x0080];
  const reply = Buffer.from(query);
  reply.writeUInt16BE(
    isReply | (query.readUInt16BE(flagsAt) & recursionDesired) | recursionAvailable | nxdomain,
    flagsAt,
  );
  return reply;
}

/** Whether the query is for an IPv4 address. Many servers make reverse lookups that they do not depend on. */
export function asksForAddress(query: Buffer): boolean {
  const typeAt = nameEnd(query, dnsHeaderBytes);
  return typeAt + 2 <= query.length && query.readUInt16BE(typeAt) === typeA;
}

/** The reply without the A records of these addresses. If no record is left, the name does not exist. */
export function withoutAddresses(reply: Buffer, addresses: readonly string[]): Buffer {
  const questionEnd = nameEnd(reply, dnsHeaderBytes) + 4;
  const records = addressRecords(reply, questionEnd);
  const kept = records.filter((record) => !addresses.includes(record.subarray(-4).join('.')));
  if (kept.length === records.length) return reply;
  const start = Buffer.from(reply.subarray(0, questionEnd)).fill(0, answerCountAt, dnsHeaderBytes);
  if (kept.length === 0) return noSuchName(start);
  start.writeUInt16BE(kept.length, answerCountAt);
  const questionName = Buffer.from([namePointer, dnsHeaderBytes]);
  return Buffer.concat([start, ...kept.flatMap((record) => [questionName, record])]);
}

/** The A records among the answers, each from its type to its address. */
function addressRecords(reply: Buffer, firstAt: number): readonly Buffer[] {
  const fixedBytes = 10;
  const records: Buffer[] = [];
  for (let left = reply.readUInt16BE(answerCountAt), at = firstAt; left > 0; left--) {
    const start = nameEnd(reply, at);
    if (start + fixedBytes > reply.length) break;
    at = start + fixedBytes + reply.readUInt16BE(start + fixedBytes - 2);
    if (reply.readUInt16BE(start) === typeA) records.push(reply.subarray(start, at));
  }
  return records;
}

function nameEnd(message: Buffer, start: number): number {
  for (let at = start; ; ) {
    const length = message[at] ?? 0;
    if (length === 0) return at + 1;
    if (length >= namePointer) return at + 2;
    at += 1 + length;
  }
}
