import { describe, expect, it } from 'vitest';
import type { ProcessState } from '../../core/environment.ts';
import { type Condition, type NodeAction, nodeStates, permission } from './node-states.ts';

const states: ProcessState[] = ['running', 'paused', 'dead'];
const actions: NodeAction[] = ['kill', 'start', 'pause', 'resume'];

describe('node states', () => {
  it('actions are allowed in the right states only', () => {
    const table = actions.map((action) => states.map((state) => permission(state, action)));
    const no = (reason: string) => ({ allowed: false, reason });
    const healthy = { allowed: false, reason: 'it is running', isHealthy: true };
    const to = (state: ProcessState) => ({ allowed: true, to: state });
    expect(table).toEqual([
      [to('dead'), no('it is paused'), no('it is dead')],
      [healthy, no('it is paused'), to('running')],
      [to('paused'), no('it is paused'), no('it is dead')],
      [healthy, { ...to('running'), or: 'dead' }, no('it is dead')],
    ]);
  });

  it('machine conditions forbid actions that could not be undone, and heals require their condition', () => {
    const having = (...conditions: Condition[]) => {
      return (condition: Condition) => conditions.includes(condition);
    };
    const reason = (state: ProcessState, action: NodeAction, ...conditions: Condition[]) => {
      const answer = permission(state, action, having(...conditions));
      return answer.allowed ? `→ ${answer.to}` : answer.reason;
    };
    expect(reason('dead', 'start', 'disk-full')).toBe('its disk is full');
    expect(reason('dead', 'power-on', 'disk-read-only')).toBe('its disk is read-only');
    expect(reason('running', 'power-off', 'slow-cpu')).toBe('its CPU is limited');
    expect(reason('running', 'limit-cpu', 'slow-cpu')).toBe('its CPU is limited');
    expect(reason('paused', 'unlimit-cpu', 'slow-cpu')).toBe('→ paused');
    expect(reason('paused', 'unlimit-cpu', 'slow-cpu', 'frozen')).toBe('its machine is frozen');
    expect(reason('running', 'unlimit-cpu')).toBe('its CPU is not limited');
    expect(reason('dead', 'free-disk', 'disk-full')).toBe('→ running');
    expect(reason('running', 'free-disk')).toBe('its disk is not full');
    expect(reason('paused', 'make-writable', 'disk-read-only')).toBe('it is paused');
    expect(permission('running', 'fill-disk')).toEqual({ allowed: true, to: 'running', or: 'dead' });
  });

  it('a running program ends the conditions frozen and off', () => {
    const nodes = nodeStates(['n1', 'n2']);
    nodes.begin('n1', 'freeze');
    nodes.begin('n1', 'limit-cpu');
    expect(nodes.outOfReach('n1')).toBe('its machine is frozen');
    expect(nodes.outOfReach('n2')).toBeUndefined();
    nodes.observe('n1', 'paused');
    expect(nodes.has('n1', 'frozen')).toBe(true);
    nodes.observe('n1', 'running');
    expect(nodes.outOfReach('n1')).toBeUndefined();
    expect(nodes.has('n1', 'slow-cpu')).toBe(true);
    nodes.end('n1', 'unlimit-cpu');
    expect(nodes.has('n1', 'slow-cpu')).toBe(false);
  });
});
