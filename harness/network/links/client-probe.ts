// Checks whether clients can reach a node: connects from the controller to a port that is published like those for clients.

import { connect } from 'node:net';
import type { Address } from '../../core/environment.ts';
import type { ProbeVerdict } from './link-evidence.ts';

const silenceMs = 200;
const answerMs = 1_000;
const attempts = 3;

/** `control` returns whether the node's helper receives its own probes. Repeats the probe until the result is as expected. */
export async function probeAsClient(
  place: Address,
  expected: 'silence' | 'answer',
  control: () => Promise<boolean>,
): Promise<ProbeVerdict> {
  let verdict: ProbeVerdict = { isExpected: false, seen: '' };
  for (let attempt = 0; attempt < attempts && !verdict.isExpected; attempt++) {
    const waitMs = expected === 'silence' ? silenceMs : answerMs;
    const [answeredMs, works] = await Promise.all([answerOf(place, waitMs), control()]);
    if (!works) verdict = { isExpected: false, seen: `unknown: the probe itself failed within ${waitMs} ms` };
    else if (answeredMs === undefined) {
      verdict = { isExpected: expected === 'silence', seen: `no answer in ${waitMs} ms` };
    } else verdict = { isExpected: expected === 'answer', seen: `answered in ${answeredMs} ms` };
  }
  return verdict;
}

/** Milliseconds until the answer. A proxy on the way may accept the connection, but does not answer. */
async function answerOf(place: Address, waitMs: number): Promise<number | undefined> {
  const begun = performance.now();
  const socket = connect({ ...place, noDelay: true });
  let timer: NodeJS.Timeout | undefined;
  const answered = await new Promise<boolean>((resolve) => {
    timer = setTimeout(() => {
      resolve(false);
    }, waitMs);
    socket.on('connect', () => socket.write('client\n'));
    socket.on('data', () => {
      resolve(true);
    });
    // A refusal may come from a proxy on the way, so this still waits for an answer.
    socket.on('error', () => undefined);
  });
  clearTimeout(timer);
  socket.destroy();
  return answered ? Math.round((performance.now() - begun) * 10) / 10 : undefined;
}
