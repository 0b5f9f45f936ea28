/** Where a released `#/live` address leads now. Null for any other address. */
function successorOf(hash: string): string | null {
  const [isLive, sale, query] = /^#\/?live(\/[^/?]+)?\/?(?:\?(.*))?$/.exec(hash) ?? [];
  if (!isLive) return null;
  const isWall = new URLSearchParams(query).get('view') === 'wall';
  return `#/sales${sale ?? ''}${isWall ? '?view=wall' : sale ? '' : '?view=live'}`;
}

/** Keeps bookmarks and wall screens working. Call it before the first render, so that no page sees an old address. */
export function forwardOldAddresses(): void {
  const forward = (): void => {
    const successor = successorOf(location.hash);
    if (successor) history.replaceState(null, '', successor);
  };
  forward();
  addEventListener('hashchange', forward);
}
