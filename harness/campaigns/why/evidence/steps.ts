// Turns an operation's calls into the steps of a sequence diagram.

import { constants } from 'node:os';
import { defined } from '../../../core/defined.ts';
import { nanosPerMs } from '../../../core/time/clock.ts';
import type { Step } from '../../../run-directory/explanation.ts';
import { type Call, clientMachine, type PowerLoss } from '../inspection/journal.ts';
import { crashText, failureText, fileText, previewOf, rangeText } from './call-text.ts';
import { fateOf } from './dropped-bytes.ts';
import { type FollowedOperation, isOutput } from './follow-operation.ts';
import type { Traffic } from './traffic.ts';

export interface CallStep {
  readonly step: Step;
  /** The node's call, if a node made the step. */
  readonly call?: Call;
}

/** The value of `replay --debug`. It needs all digits, because calls are less than a microsecond apart. */
export function momentOf({ node, time }: Pick<Call, 'node' | 'time'>): string | undefined {
  return time < 0 ? undefined : `${node}@${Number((time / nanosPerMs).toFixed(6))}ms`;
}

export function stepOf(call: Call, traffic: Traffic, followed?: FollowedOperation): Step {
  const isUncertain = followed?.calls.get(call) === 'uncertain' || undefined;
  const common = { time: call.time, from: call.node, ...defined({ isUncertain, moment: momentOf(call) }) };
  switch (call.kind) {
    case 'send':
    case 'receive': {
      const receive = traffic.receiveOf(call);
      const nodeName = (name: string | undefined) => (name === clientMachine ? undefined : name);
      return {
        time: call.time,
        kind: 'message',
        text: previewOf(call, followed?.operation),
        ...defined({
          from: nodeName(call.node),
          // Where an unread datagram went is unknown.
          to: nodeName(call.peer ?? receive?.node ?? call.node),
          isUncertain,
          isUndelivered: receive === undefined || undefined,
          moment: call.node === clientMachine ? receive && momentOf(receive) : momentOf(call),
        }),
      };
    }
    case 'write': {
      if (isOutput(call)) return { ...common, kind: 'log', text: `log: ${previewOf(call)}` };
      const failure = failureText(call);
      const what = `${call.isSynchronous ? 'write and sync' : 'write'} ${rangeText(call)}`;
      return failure === undefined
        ? { ...common, kind: 'disk', text: `${what}: ${previewOf(call, followed?.operation)}` }
        : { ...common, kind: 'failure', text: `${what}: ${failure}` };
    }
    case 'sync':
      return { ...common, kind: 'disk', text: `start to sync ${fileText(call)}`, isDetail: true };
    case 'synced': {
      const failure = failureText(call);
      return {
        ...common,
        kind: failure === undefined ? 'disk' : 'failure',
        text: failure === undefined ? `synced ${fileText(call)}` : `sync ${failure}`,
      };
    }
    case 'crash':
      return { ...common, kind: 'failure', text: crashText(call) };
  }
}

/** In order of time, with the kills and power losses of the nodes involved up to `until`. */
export function stepsOf(followed: FollowedOperation, traffic: Traffic, until: number): readonly CallStep[] {
  const calls = [...followed.calls.keys()].filter(({ kind }) => kind !== 'receive');
  const steps = calls.map((call) => ({
    step: stepOf(call, traffic, followed),
    ...(call.node !== clientMachine && { call }),
  }));
  const end = followed.operation.isRead ? followed.operation.to : Math.max(until, followed.operation.to);
  const firstCalls = new Map([...followed.calls.keys()].reverse().map((call) => [call.node, call]));
  const failures = [...firstCalls.values()].flatMap(({ node, process, time }): CallStep[] => {
    const failure = traffic
      .between(time, end)
      .find(
        (event) =>
          event.node === node &&
          (event.kind === 'power' ||
            (event.kind === 'end' &&
              event.process === process &&
              event.signal === constants.signals.SIGKILL)),
      );
    if (failure === undefined) return [];
    const text = failure.kind === 'power' ? powerLossText(failure, calls, traffic) : 'killed';
    return [{ step: { time: failure.time, kind: 'failure', from: node, text } }];
  });
  return [...steps, ...failures].sort((a, b) => a.step.time - b.step.time);
}

function powerLossText(power: PowerLoss, calls: readonly Call[], traffic: Traffic): string {
  const losses = calls.flatMap((call) => {
    if (call.kind !== 'write' || call.node !== power.node) return [];
    const { dropped } = fateOf(call, traffic, power.time);
    if (dropped?.power !== power) return [];
    return dropped.isWholeFile ? fileText(call) : rangeText(call, dropped.start, dropped.end);
  });
  return losses.length === 0 ? 'power loss' : `power loss drops ${[...new Set(losses)].join(', ')}`;
}
