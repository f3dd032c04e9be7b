// One line at the bottom of a terminal that is redrawn in place. Pipes and CI logs get each text as a line.

import { singleLine } from '../../reports/text/safe-text.ts';
import { runnable } from './runnable-commands.ts';
import { eraseLine, errorText, isLive } from './terminal.ts';

export class StatusLine implements Disposable {
  readonly #stream: NodeJS.WriteStream;
  #shown = '';

  constructor(stream: NodeJS.WriteStream = process.stderr) {
    this.#stream = stream;
  }

  show(text: string): void {
    if (isLive(this.#stream)) this.wait(text);
    else this.print(text);
  }

  /** The longest text that fits. A terminal that reports no size is assumed to have 80 columns. */
  get width(): number {
    return Math.max(20, (this.#stream.columns || 80) - 1);
  }

  /** Shows the text on a terminal only: it is not worth a line in a log. */
  wait(text: string): void {
    if (!isLive(this.#stream)) return;
    const fitted = fitting(singleLine(text), this.width);
    if (fitted === this.#shown) return;
    this.#shown = fitted;
    this.#stream.write(eraseLine + fitted);
  }

  /** Prints a permanent line above. */
  readonly print = (text: string): void => {
    this.clear();
    this.#stream.write(`${errorText(runnable(singleLine(text)))}\n`);
  };

  clear(): void {
    if (this.#shown !== '') this.#stream.write(eraseLine);
    this.#shown = '';
  }

  [Symbol.dispose](): void {
    this.clear();
  }
}

/** Cuts the text between words. */
function fitting(text: string, width: number): string {
  if (text.length <= width) return text;
  const cut = text.lastIndexOf(' ', width - 2);
  return `${text.slice(0, cut > 0 ? cut : width - 2)} …`;
}
