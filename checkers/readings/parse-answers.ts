// Reads the words of `--assume`, and of the library's option `assume`.

import { wordOfText } from '../history/error-words.ts';
import { type Answers, answerWord, assumeWords, type QuestionId } from './questions.ts';

interface Refusals {
  unknown(word: string, allowed: readonly string[]): Error;
  contradictory(message: string): Error;
}

/** Throws the errors that `refusals` makes. `isAsked` selects the questions that may be answered. */
export function parseAnswers(
  words: readonly string[],
  refusals: Refusals,
  isAsked: (id: QuestionId) => boolean = () => true,
): Answers {
  const answers = new Map<QuestionId, boolean>();
  for (const word of words.map((each) => withErrorWord(each.trim()))) {
    const known = new Map([...assumeWords(/:(.+)/.exec(word)?.[1])].filter(([, [id]]) => isAsked(id)));
    const [id, answer] = known.get(word) ?? [];
    if (id === undefined || answer === undefined) throw refusals.unknown(word, [...known.keys()]);
    if (answers.get(id) === !answer)
      throw refusals.contradictory(
        `${answerWord(id, false)} and ${answerWord(id, true)} contradict each other; choose one`,
      );
    answers.set(id, answer);
  }
  return Object.fromEntries(answers);
}

/** An error may also be given as the file has it. */
function withErrorWord(answer: string): string {
  return answer.replace(/(?<=:).+/, (error) =>
    /^[\p{Ll}\p{Lo}\p{N}-]+$/u.test(error) ? error : wordOfText(error),
  );
}
