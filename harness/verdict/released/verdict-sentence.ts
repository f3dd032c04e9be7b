// Versions up to 0.2.0 stored only the sentence of a verdict. This pattern is their wording, so it never changes. Pure.

export function reasonInReleasedSentence(sentence: string): string {
  const released = /^[A-Z ]+(?: \[[^\]]*\])?: (.+?)(?: \([\d,]+ operations? recorded[^()]*\))?$/su;
  return released.exec(sentence)?.[1] ?? sentence;
}
