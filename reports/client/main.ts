// The page's script. It adds an interactive timeline, a log filter, downloads and copy buttons, and keeps the view in the
// address; the page is complete without it.

import { errorText } from '../../harness/core/error-text.ts';
import { Operations } from '../timeline/operations.ts';
import { unpackPage } from '../timeline/packed-page.ts';
import { connectAddressBar } from './address-bar.ts';
import { addCopyButtons } from './copy-buttons.ts';
import { addDownloadButtons } from './downloads.ts';
import { createElement } from './elements.ts';
import { Explorer } from './explorer.ts';
import { addLogFilter } from './log-filter.ts';
import { addPrintStrips, removePrintStrips } from './print-strips.ts';
import { addRangeBar } from './range-bar.ts';
import { addTimePictures } from './time-pictures.ts';
import { TimelineState } from './timeline-state.ts';
import { ViewState } from './view-state.ts';
import { completeWhyCommand } from './why-command.ts';

async function unpack(element: HTMLElement): Promise<Operations> {
  const packed = atob(element.textContent?.trim() ?? '');
  const zipped = new Uint8Array(packed.length);
  for (let i = 0; i < packed.length; i++) zipped[i] = packed.charCodeAt(i);
  element.remove();
  const stream = new Blob([zipped]).stream().pipeThrough(new DecompressionStream('gzip'));
  return new Operations(unpackPage(await new Response(stream).arrayBuffer()));
}

/** Scrolls each diagram to its culprit, which on a phone would be beyond the right edge. */
function scrollToCulprits(): void {
  for (const culprit of document.querySelectorAll('[data-culprit]')) {
    const frame = culprit.closest('.scroll');
    if (frame === null) continue;
    const overflow = culprit.getBoundingClientRect().right - frame.getBoundingClientRect().right;
    if (overflow > 0) frame.scrollLeft = overflow + 12;
  }
}

/** Undefined if the page has no timeline. */
async function addTimeline(page: ViewState): Promise<TimelineState | undefined> {
  const host = document.getElementById('explorer');
  const overview = document.getElementById('whole-run');
  const data = document.getElementById('operations-data');
  if (host === null || overview === null || data === null) return undefined;
  try {
    const operations = await unpack(data);
    const state = new TimelineState(page, operations);
    // oxlint-disable-next-line no-new -- it attaches itself to the page
    new Explorer(host, overview, state);
    addTimePictures(state);
    addRangeBar(state);
    const downloadsHost = document.getElementById('saves');
    if (downloadsHost !== null) addDownloadButtons(downloadsHost, operations);
    return state;
  } catch (error) {
    host.prepend(
      createElement(
        'p',
        { class: 'note' },
        `The timeline is not interactive because the page’s script failed: ${errorText(error)}`,
      ),
    );
    return undefined;
  }
}

async function main(): Promise<void> {
  addCopyButtons();
  scrollToCulprits();
  completeWhyCommand();
  const state = new ViewState();
  const timeline = await addTimeline(state);
  addLogFilter(state);
  addEventListener('beforeprint', () => {
    state.flush();
    addPrintStrips();
  });
  addEventListener('afterprint', removePrintStrips);
  document.documentElement.dataset['ready'] = String(Math.round(performance.now()));
  // Last, because it scrolls to a section, and all of the above can move that.
  connectAddressBar(state, (named) => timeline?.reveal(named));
}

void main();
