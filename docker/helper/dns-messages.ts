// Rewrites DNS messages, whose format is in RFC 1035, section 4.1. Pure.

import { canonical } from '../../harness/network/firewall/address-family.ts';

export const dnsHeaderBytes = 12;
const [flagsAt, answerCountAt] = [2, 6];
const nxdomain = 3;
const [typeA, typeAaaa] = [1, 28];
/** The size of a record's type, class, time to live and length. */
const fixedBytes = 10;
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

/** In lower case. */
export function askedName(message: Buffer): string {
  const labels: string[] = [];
  for (let at = dnsHeaderBytes, length = message[at]; length; at += 1 + length, length = message[at])
    labels.push(message.toString('latin1', at + 1, at + 1 + length));
  return labels.join('.').toLowerCase();
}

/** The reply without the A and AAAA records of these addresses. If no record is left, the name does not exist. */
export function withoutAddresses(reply: Buffer, addresses: readonly string[]): Buffer {
  const questionEnd = nameEnd(reply, dnsHeaderBytes) + 4;
  const records = addressRecords(reply, questionEnd);
  const hidden = addresses.map(canonical);
  const kept = records.filter((record) => !hidden.includes(addressIn(record)));
  if (kept.length === records.length) return reply;
  const start = Buffer.from(reply.subarray(0, questionEnd)).fill(0, answerCountAt, dnsHeaderBytes);
  if (kept.length === 0) return noSuchName(start);
  start.writeUInt16BE(kept.length, answerCountAt);
  const questionName = Buffer.from([namePointer, dnsHeaderBytes]);
  return Buffer.concat([start, ...kept.flatMap((record) => [questionName, record])]);
}

function addressIn(record: Buffer): string {
  const data = record.subarray(fixedBytes);
  if (data.length !== 16) return data.join('.');
  return canonical(data.toString('hex').replaceAll(/(.{4})(?!$)/g, '$1:'));
}

/** The A and AAAA records among the answers, each from its type to its address. */
function addressRecords(reply: Buffer, firstAt: number): readonly Buffer[] {
  const records: Buffer[] = [];
  for (let left = reply.readUInt16BE(answerCountAt), at = firstAt; left > 0; left--) {
    const start = nameEnd(reply, at);
    if (start + fixedBytes > reply.length) break;
    at = start + fixedBytes + reply.readUInt16BE(start + fixedBytes - 2);
    if ([typeA, typeAaaa].includes(reply.readUInt16BE(start))) records.push(reply.subarray(start, at));
  }
  return records;
}

function nameEnd(message: Buffer, start: number): number {
  for (let at = start; ;) {
    const length = message[at] ?? 0;
    if (length === 0) return at + 1;
    if (length >= namePointer) return at + 2;
    at += 1 + length;
  }
}
