// Hides the values that may be secrets in the messages and disk writes that a simulated run saves.

import type { SavedConfig } from '../../plan/config/saved-config.ts';
import { systemOfConfig } from '../../plan/system-image.ts';
import { previewMask } from '../../plan/user-files/preview-mask.ts';

export async function secretMaskOf(config: SavedConfig): Promise<(text: string) => string> {
  return previewMask(config, (await systemOfConfig(config))?.compose);
}
