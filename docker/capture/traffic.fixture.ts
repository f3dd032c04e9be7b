import assert from 'node:assert/strict';
import type { TrafficEvent } from '../../harness/core/traffic-tap.ts';

export interface SeenStream {
  readonly from: string;
  readonly to: string;
  text: string;
  isClosed: boolean;
}

/** What each stream has delivered, by its number. Throws at a gap, and if events are out of order. */
export function streamsOf(events: readonly TrafficEvent[]): readonly SeenStream[] {
  const streams: SeenStream[] = [];
  const sent: string[] = [];
  let time = 0;
  for (const event of events) {
    if (event.kind === 'gap') assert.fail(event.reason);
    if ('time' in event) {
      assert.ok(event.time >= time, 'time went backward');
      time = event.time;
    }
    if (!('stream' in event)) continue;
    if (event.kind === 'open') {
      assert.equal(event.stream, streams.length);
      streams.push({ from: event.from, to: event.to, text: '', isClosed: false });
    }
    const [stream, sentText = ''] = [streams[event.stream], sent[event.stream]];
    assert.ok(stream?.isClosed === false, 'the stream is not open');
    if (event.kind === 'send') sent[event.stream] = sentText + event.bytes.toString();
    if (event.kind === 'close') stream.isClosed = true;
    if (event.kind === 'deliver') {
      assert.ok(stream.text.length + event.size <= sentText.length, 'unsent bytes were delivered');
      stream.text = sentText.slice(0, stream.text.length + event.size);
    }
  }
  return streams;
}
