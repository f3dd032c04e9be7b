// Opens a collapsed section when a link leads to it.

export function openLinkedSections(): void {
  const open = (): void => {
    if (location.hash.includes('=')) return;
    const section = document.getElementById(location.hash.slice(1));
    const details = section?.querySelector<HTMLDetailsElement>(':scope > details');
    if (details === null || details === undefined || details.open) return;
    details.open = true;
    section?.scrollIntoView();
  };
  addEventListener('hashchange', open);
  // A link to the current fragment fires no hashchange event.
  document.addEventListener('click', ({ target }) => {
    if (target instanceof Element && target.closest('a[href^="#"]') !== null) setTimeout(open);
  });
  open();
}
