import type { RecordMapper } from '../../checkers/history/history-reader.ts';
import { UsageError } from '../core/errors.ts';

/** The function in the file that `--map` names. This runs the file, so the name must come from the user. Throws UsageError. */
export async function requestedMapper(file: string | undefined): Promise<RecordMapper | undefined> {
  if (file === undefined) return undefined;
  const { defaultExportOf } = await import('../plan/user-files/user-file.ts');
  const exported = await defaultExportOf(file, '--map');
  if (typeof exported === 'function') return exported as RecordMapper;
  throw new UsageError(`--map ${file}: its default export must be a function that takes a record`);
}
