// The questions that a recorded history can leave open, each with its two answers.

export interface Question {
  readonly text: string;
  /** The values of the flag that settles the question. The first is the default, and the second the alternative. */
  readonly answers: readonly [string, string];
  /** Defaults to `assume`. */
  readonly flag?: 'model';
  /** The alternative, as a clause that fits after "assuming that". */
  readonly assumption: string;
  /** The manual defines the default, so a history that is correct under it needs no other reading. */
  readonly isDocumented: boolean;
}

const table = {
  errorsAreAnswers: {
    text: 'does it mean that the call found nothing?',
    answers: ['errors-are-failures', 'errors-are-answers'],
    assumption: 'an error such as "not found" is an answer',
    isDocumented: false,
  },
  zeroCountFailed: {
    text: 'did a write that reports no change take effect?',
    answers: ['zero-count-applied', 'zero-count-failed'],
    assumption: 'a write that reports no change had no effect',
    isDocumented: false,
  },
  unrecordedPolls: {
    text: 'was a poll that has no recorded result empty?',
    answers: ['empty-polls', 'unrecorded-polls'],
    assumption: 'a poll with no recorded result may have received records',
    isDocumented: false,
  },
  queue: {
    text: 'are push and pop the calls of a stack or of a queue?',
    answers: ['stack', 'queue'],
    flag: 'model',
    assumption: 'push and pop are the calls of a queue',
    isDocumented: true,
  },
  softwareVersion: {
    text: 'is this field the version of the key, or of the software?',
    answers: ['key-version', 'software-version'],
    assumption: 'the version field describes the software',
    isDocumented: true,
  },
  counters: {
    text: "is version the revision of a key's last write, or does it count the key's writes?",
    answers: ['version-is-revision', 'version-is-counter'],
    assumption: "version counts the writes of its key, and is not the store's revision",
    isDocumented: true,
  },
  keyRevisions: {
    text: "does a get return the store's revision, or that of its key's last write?",
    answers: ['store-revisions', 'key-revisions'],
    assumption: "the revision of a get is that of its key's last write",
    isDocumented: true,
  },
  zeroIsVersion: {
    text: 'does a condition on version 0 ask for an absent key, or for a version?',
    answers: ['zero-is-absent', 'zero-is-version'],
    assumption: 'a condition on version 0 names a version, and not an absent key',
    isDocumented: true,
  },
  zeroIsUnset: {
    text: 'is 0 a revision, or does it mean that none was recorded?',
    answers: ['zero-is-revision', 'zero-is-unset'],
    assumption: 'revision 0 means that none was recorded',
    isDocumented: true,
  },
  unsortedPages: {
    text: 'are the pages of a list in byte order?',
    answers: ['sorted-pages', 'unsorted-pages'],
    assumption: 'pages are not in byte order',
    isDocumented: true,
  },
  valuelessGets: {
    text: 'did a get with a version but no value find its key?',
    answers: ['gets-return-values', 'gets-omit-values'],
    assumption: 'a get with a version but no value found the key',
    isDocumented: true,
  },
  bareValues: {
    text: 'does the object that a get returns wrap the stored value, or is it that value?',
    answers: ['wrapped-values', 'bare-values'],
    assumption: 'the object that a get returns is the stored value',
    isDocumented: true,
  },
} as const;

/** A question is named after its alternative. */
export type QuestionName = keyof typeof table;

export const questions: Readonly<Record<QuestionName, Question>> = table;

/** By question: whether its alternative holds. */
export type Answers = { readonly [name in QuestionName]?: boolean };

export const questionNames = Object.keys(table) as readonly QuestionName[];

/** Such as `sorted-pages`. */
export function answerWord(name: QuestionName, isAlternative: boolean): string {
  return questions[name].answers[isAlternative ? 1 : 0];
}

export function answerWords(answers: Answers): string[] {
  return questionNames.flatMap((name) =>
    answers[name] === undefined ? [] : answerWord(name, answers[name]),
  );
}
