// The script of the page. It adds a movable timeline, downloads and copy buttons. The page is complete
// without it.

import { Operations } from '../timeline/operations.ts';
import { unpackPage } from '../timeline/packed-page.ts';
import { copyButtons } from './copy-buttons.ts';
import { downloads } from './downloads.ts';
import { make } from './elements.ts';
import { Explorer } from './explorer.ts';
import { openLinkedSections } from './open-section.ts';

async function unpack(element: HTMLElement): Promise<Operations> {
  const packed = atob(element.textContent?.trim() ?? '');
  const zipped = new Uint8Array(packed.length);
  for (let i = 0; i < packed.length; i++) zipped[i] = packed.charCodeAt(i);
  element.remove();
  const stream = new Blob([zipped]).stream().pipeThrough(new DecompressionStream('gzip'));
  return new Operations(unpackPage(await new Response(stream).arrayBuffer()));
}

/** On a phone, the operation that matters most would be beyond the right edge of its diagram. */
function scrollToCulprits(): void {
  for (const culprit of document.querySelectorAll('[data-culprit]')) {
    const frame = culprit.closest('.scroll');
    if (frame === null) continue;
    const hidden = culprit.getBoundingClientRect().right - frame.getBoundingClientRect().right;
    if (hidden > 0) frame.scrollLeft = hidden + 12;
  }
}

async function begin(): Promise<void> {
  copyButtons();
  openLinkedSections();
  scrollToCulprits();
  const host = document.getElementById('explorer');
  const whole = document.getElementById('whole-run');
  const data = document.getElementById('operations-data');
  if (host === null || whole === null || data === null) return;
  try {
    const operations = await unpack(data);
    void new Explorer(host, whole, operations);
    const saves = document.getElementById('saves');
    if (saves !== null) downloads(saves, operations);
  } catch (error) {
    const message = error instanceof Error ? error.message : String(error);
    host.prepend(
      make(
        'p',
        { class: 'note' },
        `The timeline is not interactive because the page’s script failed: ${message}`,
      ),
    );
  }
  document.documentElement.dataset['ready'] = String(Math.round(performance.now()));
}

void begin();
