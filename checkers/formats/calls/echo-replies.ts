import { hasOperation, isComposite } from '../../history/operation-kinds.ts';
import { sameValue } from '../../json.ts';
import { membersOf } from '../../objects/map/map-members.ts';
import type { CallReader } from './known-calls.ts';

/**
 * Extracts the echoed text. Maelstrom records the whole reply body, such as `{:type "echo_ok", :echo
 * "text"}`.
 */
export const echoReplies: CallReader = (loaded) => {
  const { history } = loaded;
  if (!hasOperation(history, ({ f, result, isEcho }) => f === 'echo' && isComposite(result) && !isEcho))
    return loaded;
  const changed = history.changed((op) => {
    if (op.type !== 'ok' || sameValue(op.value, history.value(history.partner(op.index)))) return op;
    const echo = membersOf(op.value)?.find(([name]) => name === 'echo' || name === ':echo');
    return echo === undefined ? op : { ...op, value: echo[1] };
  });
  return { ...loaded, history: changed };
};
