// Tracks the rules that faults have set on links. A link has one rule at a time, so a fault that removes its rule must know
// which rule is active and which one to restore.

import type { Link, LinkRule } from '../../core/environment.ts';
import { isSameLink } from '../../core/links.ts';

export interface FaultRule {
  readonly fault: string;
  readonly rule: LinkRule;
  readonly links: readonly Link[];
}

export type LinkRules = ReturnType<typeof linkRules>;

export function linkRules() {
  const rules = new Map<string, FaultRule>();
  return {
    /** A fault has one rule at a time. */
    set: (rule: FaultRule) => void rules.set(rule.fault, rule),
    remove: (fault: string) => void rules.delete(fault),
    of: (fault: string) => rules.get(fault),
    all: () => [...rules.values()],
    except: (fault: string) => [...rules.values()].filter((rule) => rule.fault !== fault),
    /** The fault whose rule is active on a link. A drop rule wins; otherwise the first one does. */
    holder(link: Link): string | undefined {
      const isOn = ({ links }: FaultRule) => links.some((other) => isSameLink(other, link));
      const onLink = [...rules.values()].filter(isOn);
      return (onLink.find(({ rule }) => rule.kind === 'drop') ?? onLink[0])?.fault;
    },
  };
}
