import { describe, expect, it } from 'vitest';
import type { Operation } from '../../../checkers/history/operation.ts';
import type { Json } from '../../../checkers/json.ts';
import { textDiagram } from './text-diagram.ts';

function operation(
  id: number,
  process: number,
  [invokedAt, completedAt]: readonly [number, number],
  f: string,
  value: Json,
): Operation {
  const isRead = f === 'read';
  return {
    id,
    process,
    call: isRead ? { f } : { f, value },
    ...(Number.isFinite(completedAt) && { result: isRead ? { value } : {} }),
    invokedAt,
    completedAt,
  };
}

describe('the diagram of a counterexample', () => {
  it('shows which operations overlap and which follow each other', () => {
    const operations = [
      operation(0, 0, [0, 3], 'write', 1),
      operation(1, 1, [1, 2], 'write', 2),
      operation(4, 1, [4, 5], 'read', 7),
    ];
    expect(textDiagram({ operations, culprit: 4 })).toEqual([
      'process 0  ├write 1 → ok──┤',
      'process 1   ├write 2 → ok┤ ├read → 7 ◀┤',
    ]);
  });

  it('names all nodes that answered a process, in their order', () => {
    const operations = ['n3', 'n2', 'n2'].map((node, i) => ({
      ...operation(i, 0, [2 * i, 2 * i + 1], 'read', i),
      node,
    }));
    expect(textDiagram({ operations, culprit: 2 })[0]).toMatch(/^process 0 on n3, n2 {2}├/);
  });

  it('leaves the end of an operation without a completion open', () => {
    const operations = [
      operation(0, 0, [0, Number.POSITIVE_INFINITY], 'write', 1),
      operation(1, 2, [1, 2], 'read', 3),
    ];
    expect(textDiagram({ operations, culprit: 1 })).toEqual([
      'process 0  ├write 1 → unknown┄',
      'process 2   ├read → 3 ◀┤',
    ]);
  });

  it('uses ids instead of labels if they do not fit a terminal, and lists the labels below', () => {
    const operations = Array.from({ length: 12 }, (_, i) =>
      operation(i, i % 3, [2 * i, 2 * i + 1], 'write', i),
    );
    const lines = textDiagram({ operations, culprit: 11 });
    expect(lines.slice(0, 3).every((line) => line.length <= 76)).toBe(true);
    expect(lines[0]).toContain('├0┤');
    expect(lines[2]).toContain('├11 ◀┤');
    expect(lines.slice(3)).toHaveLength(12);
    expect(lines.at(-1)).toBe('11: write 11 → ok');
  });

  it('keeps recorded text on one line', () => {
    const lines = textDiagram({
      operations: [operation(0, 0, [0, 1], 'write', 'a\nb\u001b[31m')],
      culprit: 0,
    });
    expect(lines).toHaveLength(1);
    expect(lines.join('')).not.toContain('\n');
    expect(lines.join('')).not.toContain('\u001b');
  });
});
