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
  /** The manual defines the default, so a history that is correct under it needs no other reading. */
  readonly isDocumented: boolean;
}

const table = {
  errorsAreAnswers: {
    text: 'does it mean that the call found nothing?',
    answers: ['errors-are-failures', 'errors-are-answers'],
    perSubject: { text: 'does each mean that nothing was found?', answers: ['failure', 'answer'] },
    assumption: 'an error such as "not found" is an answer',
    isDocumented: false,
  },
  indefiniteTimeouts: {
    text: 'can a call that failed with it have taken effect? If so, record it as info.',
    answers: ['timeouts-are-definite', 'timeouts-are-indefinite'],
    perSubject: {
      text: 'can a call that failed with each have taken effect? If so, record it as info.',
      answers: ['definite', 'indefinite'],
    },
    assumption: 'a call that failed with a timeout may have taken effect',
    isDocumented: true,
  },
  markersAreAbsent: {
    text: 'does it mean that the call found nothing?',
    answers: ['markers-are-values', 'markers-are-absent'],
    assumption: '%s means that the call found nothing',
    isDocumented: true,
  },
  initialValue: {
    text: 'did the store start empty?',
    answers: ['starts-empty', ''],
    flags: ['assume', 'initial'],
    assumption: 'the initial value is %s',
    isDocumented: true,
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
    flags: ['model', 'model'],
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

/** A question, alone or about one subject, as in `errorsAreAnswers:no-rows`. */
export type QuestionId = QuestionName | `${QuestionName}:${string}`;

/** By question: whether its alternative holds. An answer about a subject overrides the general one. */
export type Answers = { readonly [id in QuestionId]?: boolean };

export const questionNames = Object.keys(table) as readonly QuestionName[];

export function questionId(name: QuestionName, subject: string): QuestionId {
  return `${name}:${subject}`;
}

export function nameOf(id: QuestionId): QuestionName {
  return id.split(':')[0] as QuestionName;
}

export function subjectOf(id: QuestionId): string | undefined {
  return id.includes(':') ? id.slice(id.indexOf(':') + 1) : undefined;
}

export function questionOf(id: QuestionId): Question {
  return questions[nameOf(id)];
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
    return questions[name].perSubject === undefined ? [] : questionId(name, subject);
  });
  const answers = ids.flatMap((id) => [[id, false] as const, [id, true] as const]);
  return new Map(
    answers
      .filter(([id, answer]) => (questionOf(id).flags?.[Number(answer)] ?? 'assume') === 'assume')
      .map(([id, answer]) => [answerWord(id, answer), [id, answer]]),
  );
}
