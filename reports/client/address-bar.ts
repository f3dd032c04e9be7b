// The only code that reads or writes the page's address. An address replaces the whole view, and a link within the page
// changes only what it names.

import { type Address, formatAddress, impliedSection, parseAddress, type View } from './address.ts';
import { ReaderPlace } from './reader-place.ts';
import type { ViewState } from './view-state.ts';

/** `reveal` moves the timeline to what an address or a link names. Call this when all parts of the page exist. */
export function connectAddressBar(state: ViewState, reveal: (named: View) => void): void {
  const place = new ReaderPlace();
  const write = (): void => {
    const address = formatAddress({ ...state.view, ...place.read() });
    if (address !== location.hash)
      history.replaceState(null, '', address || location.pathname + location.search);
  };

  const load = (): void => {
    const { at, open, closed, ...view } = parseAddress(location.hash);
    place.restore({ at: at ?? impliedSection(view), open, closed });
    state.replace(view);
    reveal(view);
    state.flush();
    place.show('instant');
  };

  const follow = (link: Element, { at, open: _open, closed: _closed, ...view }: Address): void => {
    const destination = at ?? impliedSection(view);
    // A link that only changes its own section, such as a row of the timeline's table, leaves the reader where they are.
    const staysInPlace = at === undefined && link.closest('section')?.id === destination;
    write();
    history.pushState(null, '');
    place.moveTo(destination);
    state.update(view.op === undefined ? view : { isKeyView: false, ...view });
    reveal(view);
    state.flush();
    if (!staysInPlace) place.show('auto');
  };

  state.onSettled(write);
  document.addEventListener('toggle', () => state.requestDraw(), true);
  addEventListener('popstate', load);
  document.addEventListener('click', (event) => {
    const link = event.target instanceof Element ? event.target.closest('a[href^="#"]') : null;
    if (link === null || event.ctrlKey || event.metaKey || event.shiftKey || event.altKey) return;
    event.preventDefault();
    follow(link, parseAddress(link.getAttribute('href') ?? ''));
  });
  load();
}
