import { expect, test } from 'vitest';
import type { Snapshot } from '../raft/messages.ts';
import { encodeCommand } from '../state-machine/command.ts';
import { PrimaryBackup } from './primary-backup.ts';

const nodes = ['n1', 'n2', 'n3'];
const transferMs = 50;
const takeoverMs = 300;

/** Replicas on one clock; messages arrive at once, unless one of the two nodes is cut off. */
function cluster() {
  let now = 0;
  const timers = new Map<string, { readonly at: number; readonly action: () => void }>();
  const replicas = new Map<string, PrimaryBackup>();
  const cutOff = new Set<string>();
  const answers: string[] = [];
  const saved = new Map<string, Snapshot>();
  for (const id of nodes) {
    const clock = {
      now: () => now,
      timer(delayMs: number, action: () => void) {
        timers.set(id, { at: now + delayMs, action });
        return { cancel: () => void timers.delete(id) };
      },
    };
    const replica = new PrimaryBackup(
      { host: { clock }, id, nodes, transferMs, takeoverMs },
      {
        send(to, message) {
          if (!cutOff.has(id) && !cutOff.has(to)) replicas.get(to)?.receive(id, message);
        },
        answer: ({ kind }) => void answers.push(`${id} ${kind}`),
        stepped() {},
        save: (state) => void saved.set(id, state),
      },
    );
    replicas.set(id, replica);
  }
  return {
    cutOff,
    answers,
    saved,
    pass: (ms: number) => {
      for (const end = now + ms; now < end; now++) {
        for (const { at, action } of timers.values()) if (at <= now) action();
      }
    },
    write: (id: string, value: number) => {
      const data = encodeCommand({ op: 'write', key: 'x', value });
      replicas.get(id)?.submit({ kind: 'propose', ticket: 1, data });
    },
    values: () => nodes.map((id) => replicas.get(id)?.register.read('x').value),
    primaries: () => nodes.filter((id) => replicas.get(id)?.role === 'leader'),
  };
}

test('the primary answers before the backups have the write, and they get it with the next transfer', () => {
  const { pass, write, values, primaries, answers, saved } = cluster();
  pass(400);
  expect(primaries()).toEqual(['n1']);
  write('n1', 1);
  write('n2', 2);
  expect(answers).toEqual(['n1 committed', 'n2 rejected']);
  expect(values()).toEqual([1, undefined, undefined]);
  pass(2 * transferMs);
  expect(values()).toEqual([1, 1, 1]);
  expect([...saved.values()].map(({ index }) => index)).toEqual([1, 1, 1]);
});

test('a backup takes over, and what the former primary confirmed meanwhile is lost', () => {
  const { pass, write, values, primaries, cutOff, answers } = cluster();
  pass(400);
  cutOff.add('n1');
  write('n1', 1);
  pass(takeoverMs + 2 * transferMs);
  expect(primaries()).toEqual(['n1', 'n2']);
  write('n2', 2);
  cutOff.clear();
  pass(2 * transferMs);
  expect(primaries()).toEqual(['n2']);
  expect(answers).toEqual(['n1 committed', 'n2 committed']);
  expect(values()).toEqual([2, 2, 2]);
});
