// Reading loses nothing: in every format, a history keeps its verdict, whatever its keys and values and the order of its rows.

import { Buffer } from 'node:buffer';
import { writeFile } from 'node:fs/promises';
import { gzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { budget } from '../../checkers/checker.ts';
import { damaged } from '../../checkers/formats/damaged-bytes.fixture.ts';
import { History, type NewOp } from '../../checkers/history/history.ts';
import { HistoryFileError } from '../../checkers/history/history-file-error.ts';
import { check } from '../../checkers/linearizability/check.ts';
import { casRegister } from '../../checkers/objects/register/cas-register-model.ts';
import { randomNumbers } from '../../checkers/random-numbers.ts';
import { sampleSize } from '../../checkers/sample-size.fixture.ts';
import { UsageError } from '../core/errors.ts';
import { writers } from './awkward-files.fixture.ts';
import { type AwkwardHistory, awkwardHistory, eventsOf, pick } from './awkward-history.fixture.ts';
import { checkRecording } from './check-recording.ts';
import { checkText, temporaryFile } from './recorded-file.fixture.ts';

const files = sampleSize(6, 20, 2_000);
const options = { read: {}, timeMs: 60_000, memoryBytes: 2 ** 30 };
const timeout = files * 2_000;

/** The verdict of the history itself, which no reader has touched. */
async function verdictOfOriginal({ calls }: AwkwardHistory): Promise<string> {
  // After an unknown outcome, a client needs a new process.
  const alone = calls.map((call, process) => ({ ...call, process }));
  const ops = eventsOf(alone).map(({ values, ...event }) => ({
    ...event,
    value: values.length === 2 ? values : values[0],
  }));
  return (await check(History.of(ops as NewOp[]), casRegister(), budget({}))).validity;
}

const firstWord = (output: string): string | undefined => /^\w+/.exec(output)?.[0].toLowerCase();

describe.each(Object.entries(writers).map(([name, write], at) => ({ name, write, firstSeed: at * 10_000 })))(
  'a history as $name',
  ({ write, firstSeed }) => {
    it('keeps its verdict, unless the text has two readings', { timeout }, async () => {
      const seen = { valid: 0, invalid: 0, doubted: 0 };
      for (let seed = firstSeed; seed < firstSeed + files; seed++) {
        const random = randomNumbers(seed);
        const history = awkwardHistory(random);
        const { text, answers, refusal, flags = '' } = write(history, random);
        const expected = (await verdictOfOriginal(history)) as 'valid' | 'invalid';
        const output = await checkText(text, flags);
        const context = `seed ${seed}: ${output}\n${text.replaceAll(/\r\n?/g, '\n')}`;
        if (refusal?.test(output) === true) seen.doubted++;
        else if (firstWord(output) === 'unknown' && answers.some((answer) => output.includes(answer))) {
          seen.doubted++;
          const settled = await checkText(text, `${flags} --assume ${answers.join()}`);
          expect.soft(firstWord(settled), `${context}${settled}`).toBe(expected);
        } else {
          seen[expected]++;
          expect.soft(firstWord(output), context).toBe(expected);
        }
      }
      // A reader that doubts whatever it may must fail too. A few files say too little about that.
      const margin = 3;
      expect(seen.doubted).toBeLessThan(files / 4 + margin);
      expect(Math.min(seen.valid, seen.invalid)).toBeGreaterThan(files / 5 - margin);
    });

    it('gets a verdict or a refusal if its bytes are damaged', { timeout }, async () => {
      const path = await temporaryFile('h', '');
      for (let seed = firstSeed; seed < firstSeed + files; seed++) {
        const random = randomNumbers(seed);
        const { text } = write(awkwardHistory(random), random);
        const plain = Buffer.from(text);
        const bytes = pick(
          [plain, plain, plain, gzipSync(text), Buffer.from(`\ufeff${text}`, 'utf16le')],
          random,
        );
        await writeFile(path, damaged(bytes, random));
        const outcome = await checkRecording(path, options, { note: () => {} }).then(
          ({ verdict }) => verdict.sentence,
          (error: Error) =>
            error instanceof HistoryFileError || error instanceof UsageError
              ? 'refused'
              : `crashed: ${error.stack}`,
        );
        expect
          .soft(outcome, `seed ${seed}`)
          .toMatch(/^(?:refused$|(?:valid|invalid|unknown)\b(?!.*crashed))/i);
      }
    });
  },
);
