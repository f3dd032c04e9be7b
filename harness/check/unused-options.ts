// Refuses the options that the chosen checker cannot follow. One that it merely does not need, such as `--threads`, may be meant for other files.

import type { CheckerSpec } from '../../checkers/registry.ts';
import { UsageError } from '../core/errors.ts';
import type { CheckFileOptions, CheckListener } from './check-file-options.ts';

/** Throws UsageError for `--orders`, which would be empty without a search. */
export function refuseOrders(spec: CheckerSpec, { orders }: CheckListener): void {
  if (orders === undefined || (spec.checker !== 'consistency' && 'model' in spec)) return;
  throw new UsageError(
    `--orders: the ${spec.checker} checker does not search for a linearization; use --model`,
  );
}

/** Throws UsageError if the verdict would ignore an option for reading a history file. */
export function refuseReadOptions(spec: CheckerSpec, { initial, nilReads }: CheckFileOptions): void {
  if (spec.checker === 'custom') {
    for (const [flag, value] of Object.entries({ initial, 'nil-reads': nilReads })) {
      if (value !== undefined)
        throw new UsageError(`--${flag}: a custom checker does not receive it; remove the flag`);
    }
    return;
  }
  if (initial === undefined || spec.checker === 'linearizable' || spec.checker === 'bank') return;
  if (spec.checker === 'consistency' && spec.level !== 'eventual') return;
  const [checker, model] =
    spec.checker === 'consistency' ? ['eventual consistency', spec.model] : [spec.checker, spec.checker];
  const fix = ['set', 'queue', 'counter'].includes(model)
    ? `use --model ${model} alone to check linearizability from that value`
    : 'remove the flag';
  throw new UsageError(`--initial: the ${checker} checker always starts from an empty object; ${fix}`);
}

/** Throws UsageError. Without a workload's checker, only a set has a kind of finding to allow. */
export function refuseAllow({ allow }: CheckFileOptions, object: string): void {
  if (allow === undefined || (object === 'set' && allow.join() === 'duplicated')) return;
  throw new UsageError('--allow needs --workload or a run directory');
}
