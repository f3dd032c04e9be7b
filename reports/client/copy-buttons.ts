// Adds a copy button to each command.

import { button, createElement } from './elements.ts';

const feedbackMs = 2_000;

export function addCopyButtons(): void {
  for (const command of document.querySelectorAll<HTMLElement>('pre.command')) {
    const copy = button('Copy', 'Copy this command', () => void copyCommand(command, copy));
    const box = createElement('div', { class: 'copied' });
    command.replaceWith(box);
    box.append(command, copy);
  }
}

/** If the browser denies access to the clipboard, the command is selected for copying by hand. */
async function copyCommand(command: HTMLElement, copy: HTMLButtonElement): Promise<void> {
  try {
    await navigator.clipboard.writeText(command.textContent ?? '');
    copy.textContent = 'Copied';
  } catch {
    getSelection()?.selectAllChildren(command);
    copy.textContent = 'Selected';
  }
  setTimeout(() => (copy.textContent = 'Copy'), feedbackMs);
}
