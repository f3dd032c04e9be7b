// The questions that a recorded history can leave open, each with its two answers.

export interface Question {
  readonly text: string;
  /** The values of the flag that settles the question. The first is the default, and the second the alternative. */
  readonly answers: readonly [string, string];
  /** The flags of the two answers, by default `assume`. The value of `initial` is the question's subject. */
  readonly flags?: readonly [string, string];
  /** For a question that each distinct error answers on its own: its text for several, and the words before `:ERROR`. */
  readonly perSubject?: { readonly text: string; readonly answers: readonly [string, string] };
  /** The alternative, as a clause that fits after "assuming that". `%s` stands for the subject. */
  readonly assumption: string;
  /** When the alternative is tried: by default only after a violation, because the manual defines the other answer. */
  readonly isTried?: 'always' | 'without a violation';
  /** It comes up while the file is read, whatever checks its calls. */
  readonly isAboutText?: true;
}

const table = {
  errorsAreAnswers: {
    text: 'does it mean that the call found nothing?',
    answers: ['errors-are-failures', 'errors-are-answers'],
    perSubject: { text: 'does each mean that nothing was found?', answers: ['failure', 'answer'] },
    assumption: 'an error such as "not found" is an answer',
    // An answer only adds an observation, so it cannot explain a violation.
    isTried: 'without a violation',
  },
  indefiniteTimeouts: {
    text: 'can a call that failed with it have taken effect? If so, record it as info.',
    answers: ['timeouts-are-definite', 'timeouts-are-indefinite'],
    perSubject: {
      text: 'can a call that failed with each have taken effect? If so, record it as info.',
      answers: ['definite', 'indefinite'],
    },
    assumption: 'a call that failed without an answer may have taken effect',
  },
  fieldsMarkTimeouts: {
    text: 'does it mark the calls that timed out or were refused?',
    answers: ['fields-are-details', 'fields-mark-timeouts'],
    assumption: '%s marks the calls that timed out or were refused',
  },
  secondOutcome: {
    text: 'which of the two is its outcome?',
    answers: ['first-outcome', 'second-outcome'],
    assumption: 'a further field overrides the recorded outcome',
    isTried: 'always',
  },
  falseIsAnswer: {
    text: 'did it fail, or is that its answer?',
    answers: ['false-is-failure', 'false-is-answer'],
    assumption: 'a call with ok false found nothing, or no match',
    isTried: 'without a violation',
    isAboutText: true,
  },
  markersAreAbsent: {
    text: 'does it mean that the call found nothing?',
    answers: ['markers-are-values', 'markers-are-absent'],
    assumption: '%s means that the call found nothing',
  },
  initialValue: {
    text: 'did the store start empty?',
    answers: ['starts-empty', ''],
    flags: ['assume', 'initial'],
    assumption: 'the initial value is %s',
  },
  zeroCountFailed: {
    text: 'did a write that reports no change take effect?',
    answers: ['zero-count-applied', 'zero-count-failed'],
    assumption: 'a write that reports no change had no effect',
    isTried: 'always',
  },
  unrecordedPolls: {
    text: 'was a poll that has no recorded result empty?',
    answers: ['empty-polls', 'unrecorded-polls'],
    assumption: 'a poll with no recorded result may have received records',
    isTried: 'always',
  },
  timeOrder: {
    text: 'is the order of events that of the lines, or that of the times?',
    answers: ['line-order', 'time-order'],
    assumption: 'the times give the order of events',
    isTried: 'always',
    isAboutText: true,
  },
  rowsAreUnordered: {
    text: 'were they made in the order of their rows?',
    answers: ['rows-in-order', 'rows-unordered'],
    assumption: "a client's calls at one instant may have been made in any order",
    isAboutText: true,
  },
  markedRowsAreData: {
    text: 'is that row a comment, or an operation?',
    answers: ['marked-rows-are-comments', 'marked-rows-are-data'],
    assumption: 'a whole row that begins with # or // is an operation',
    isTried: 'always',
    isAboutText: true,
  },
  numbersAreText: {
    text: 'are they one value, or different strings?',
    answers: ['cells-are-numbers', 'cells-are-text'],
    assumption: 'the values are strings',
    isTried: 'always',
    isAboutText: true,
  },
  spacesAreText: {
    text: 'is the space part of it?',
    answers: ['spaces-are-padding', 'spaces-are-text'],
    assumption: 'spaces around a key or a value are part of it',
    isTried: 'always',
    isAboutText: true,
  },
  queue: {
    text: 'are push and pop the calls of a stack or of a queue?',
    answers: ['stack', 'queue'],
    flags: ['model', 'model'],
    assumption: 'push and pop are the calls of a queue',
  },
  softwareVersion: {
    text: 'is this field the version of the key, or of the software?',
    answers: ['key-version', 'software-version'],
    assumption: 'the version field describes the software',
  },
  counters: {
    text: "is version the revision of a key's last write, or does it count the key's writes?",
    answers: ['version-is-revision', 'version-is-counter'],
    assumption: "version counts the writes of its key, and is not the store's revision",
  },
  keyRevisions: {
    text: "does a get return the store's revision, or that of its key's last write?",
    answers: ['store-revisions', 'key-revisions'],
    assumption: "the revision of a get is that of its key's last write",
  },
  zeroIsVersion: {
    text: 'does a condition on version 0 ask for an absent key, or for a version?',
    answers: ['zero-is-absent', 'zero-is-version'],
    assumption: 'a condition on version 0 names a version, and not an absent key',
  },
  zeroIsUnset: {
    text: 'is 0 a revision, or does it mean that none was recorded?',
    answers: ['zero-is-revision', 'zero-is-unset'],
    assumption: 'revision 0 means that none was recorded',
  },
  unsortedPages: {
    text: 'are the pages of a list in byte order?',
    answers: ['sorted-pages', 'unsorted-pages'],
    assumption: 'pages are not in byte order',
  },
  valuelessGets: {
    text: 'did a get with a version but no value find its key?',
    answers: ['gets-return-values', 'gets-omit-values'],
    assumption: 'a get with a version but no value found the key',
  },
  bareValues: {
    text: 'does the object that a get returns wrap the stored value, or is it that value?',
    answers: ['wrapped-values', 'bare-values'],
    assumption: 'the object that a get returns is the stored value',
  },
} as const;

/** A question is named after its alternative. */
export type QuestionName = keyof typeof table;

/** A question, alone or about one subject, as in `errorsAreAnswers:no-rows`. */
export type QuestionId = QuestionName | `${QuestionName}:${string}`;

/** By question: whether its alternative holds. An answer about a subject overrides the general one. */
export type Answers = { readonly [id in QuestionId]?: boolean };

export const questionNames = Object.keys(table) as readonly QuestionName[];

export function nameOf(id: QuestionId): QuestionName {
  return id.split(':')[0] as QuestionName;
}

export function subjectOf(id: QuestionId): string | undefined {
  return id.includes(':') ? id.slice(id.indexOf(':') + 1) : undefined;
}

export function questionOf(id: QuestionId): Question {
  return table[nameOf(id)];
}

/** Such as `sorted-pages` or `failure:no-rows`. */
export function answerWord(id: QuestionId, isAlternative: boolean): string {
  const { answers, perSubject } = questionOf(id);
  const [subject, at] = [subjectOf(id), isAlternative ? 1 : 0] as const;
  return subject === undefined || perSubject === undefined
    ? answers[at]
    : `${perSubject.answers[at]}:${subject}`;
}

export function answerWords(answers: Answers): string[] {
  return Object.entries(answers).map(([id, answer]) => answerWord(id as QuestionId, answer === true));
}

/** The values of `--assume` about this subject, or the general ones. */
export function assumeWords(subject?: string): ReadonlyMap<string, readonly [QuestionId, boolean]> {
  const ids = questionNames.flatMap((name) => {
    if (subject === undefined) return name;
    return questionOf(name).perSubject === undefined ? [] : (`${name}:${subject}` as const);
  });
  const answers = ids.flatMap((id) => [[id, false] as const, [id, true] as const]);
  return new Map(
    answers
      .filter(([id, answer]) => (questionOf(id).flags?.[Number(answer)] ?? 'assume') === 'assume')
      .map(([id, answer]) => [answerWord(id, answer), [id, answer]]),
  );
}
