// Finds writes of a key's current value that kept its version or revision, as in Consul and Kubernetes.

import { valueText } from '../../../linearizability/explain/describe-operation.ts';
import { pushTo } from '../../../push-to.ts';
import { registerKey } from '../../register/register-model.ts';
import type { Write, Writes } from '../facts/writes.ts';
import type { Dialect } from '../specification/kv-history.ts';
import { type Finding, type Findings, writeNoun } from './findings.ts';

/** Groups of acknowledged writes with one key, value and number, of which only one can have got that number. By completion. */
export function repeatedWrites(writes: Writes, dialect: Dialect): (readonly Write[])[] {
  const repeated: Write[][] = [];
  for (const { all } of writes.byKey.values()) {
    const groups = new Map<string, Write[]>();
    const deletes = all.filter(({ value }) => value === undefined);
    for (const write of all) {
      const { revision, version, changes } = write.call;
      const number = revision ?? (dialect.versions === 'counter' ? version : undefined);
      if (write.isUnique || write.value === undefined || number === undefined || changes.length > 1) continue;
      pushTo(groups, `${revision === undefined} ${number} ${registerKey(write.value)}`, write);
    }
    for (const group of groups.values()) {
      if (group.length === 1) continue;
      const begin = (group[0] as Write).call;
      const end = (group.sort((a, b) => a.call.completedAt - b.call.completedAt).at(-1) as Write).call;
      // A counter starts again after a delete.
      const mayRestart =
        begin.revision === undefined &&
        deletes.some(({ call }) => call.invokedAt < end.completedAt && call.completedAt > begin.invokedAt);
      if (!mayRestart) repeated.push(group);
    }
  }
  return repeated;
}

export function unchangedVersion(first: Write, second: Write, found: Findings): Finding {
  const { id, revision, version } = second.call;
  const [name, number] =
    revision === undefined ? ['version', valueText(version)] : ['revision', found.revision(revision)];
  return {
    shape: 'other',
    title: `${name} did not increase`,
    happened: `${found.actor(id)} got ${name} ${number} for ${writeNoun({ ...second, isDelete: false })}, as ${found.actor(first.call.id)} did for another write of that value`,
    because: [
      `every write gets a new ${name}; if the store skips a write of the current value, use --allow unchanged`,
    ],
    operations: [first.call.id, id],
    element: `${name} ${number}`,
    fault: 'duplicated',
  };
}
