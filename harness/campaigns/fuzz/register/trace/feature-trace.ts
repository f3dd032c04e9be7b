// Prints what led to a failed feature check. Its script is already the smallest test.

import type { FeatureFailure } from '../../../../../cluster/built-in/simulator/features/check-feature.ts';
import { wrappedText } from '../../../../../reports/text/wrap-text.ts';
import { shellWords } from '../../../../core/process/shell-words.ts';

const maxEvents = 40;
const columns = 120;

export function featureTrace({ claim, sentence, transcript }: FeatureFailure): readonly string[] {
  return [
    "The script's last steps, and what the nodes logged:",
    '',
    ...transcript.slice(-maxEvents),
    '',
    wrappedText(`Finding: ${sentence}`, columns),
    `To find the script: ${shellWords(['git', 'grep', '-F', claim, 'cluster/built-in'])}`,
  ];
}
