import type { JSX } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { areas } from '../areas.js';
import { HealthBanner } from '../health/health-banner.js';
import { useBrowserValue } from '../parts/browser-value.js';
import { Empty } from '../parts/empty.js';
import { useKeys, type Key } from '../parts/keys.js';
import { useLanguage } from '../parts/values.js';
import { useFrameTexts } from './frame-texts.js';
import { KeyList } from './key-list.js';
import { LoadedArea } from './loaded-area.js';
import { may } from './may.js';
import { Navigation } from './navigation.js';
import { OpenSale } from './open-sale.js';
import type { Area, Me } from './page.js';
import { addressOf, placeAt, useAddress } from './place.js';
import { Search } from './search.js';

const mayOpen = ({ needs }: Area, me: Me): boolean => may(me, needs);

/** Navigation, and the page that the address names. */
export function Frame({ me, onLanguage }: { me: Me; onLanguage: () => void }): JSX.Element {
  const t = useFrameTexts();
  const address = useAddress();
  const isOffline = useBrowserValue(() => !navigator.onLine, window, 'online', 'offline');
  const main = useRef<HTMLElement>(null);
  const own = areas.filter((area) => mayOpen(area, me));
  const area = areas.find(({ path }) => path === address.area);
  const isStart = address.area === '';
  const hasPipeline = own.some(({ path }) => path === 'pipeline');
  const showsPipeline = hasPipeline && address.area === 'pipeline' && address.parts.length === 0;
  const showsOneSale = address.area === 'sales' && (address.parts.length > 0 || 'view' in address.query);
  const [dialog, setDialog] = useState<'search' | 'keys' | null>(null);
  useFrameKeys(own, setDialog);
  useEffect(() => {
    // People who sell begin at their tasks, whatever other roles they have.
    const special = may(me, 'createSale') ? undefined : own.find(({ startWith }) => startWith && may(me, startWith));
    const first = special ?? own[0];
    if (isStart && first) location.replace(addressOf(first.path));
  }, [isStart]);
  const before = useRef(address.area);
  useEffect(() => {
    // After a click in the navigation, the focus moves to the new page, for keyboards and screen readers.
    if (before.current !== '' && before.current !== address.area) main.current?.focus({ preventScroll: true });
    if (before.current !== address.area) scrollTo(0, 0);
    before.current = address.area;
  }, [address.area]);
  return (
    <>
      <button class="skip" onClick={() => main.current?.focus()}>
        {t.skip}
      </button>
      <Navigation areas={own} current={address.area} me={me} onLanguage={onLanguage} onDialog={setDialog} />
      <main aria-label="Floodgate" ref={main} tabIndex={-1}>
        {isOffline && (
          <p class="notice" role="status">
            {t.offline}
          </p>
        )}
        {!showsPipeline && <HealthBanner hasLink={hasPipeline} />}
        {!showsOneSale && !showsPipeline && <OpenSale />}
        {area && mayOpen(area, me) && <LoadedArea key={area.path} area={area} me={me} place={placeAt(address)} />}
        {area && !mayOpen(area, me) && (
          <Empty isPage next={t.notYoursHint}>
            {t.notYours}
          </Empty>
        )}
        {!area && !isStart && (
          <Empty isPage next={t.noPageHint}>
            {t.noPage}
          </Empty>
        )}
      </main>
      {dialog === 'search' && <Search areas={own} onClose={() => setDialog(null)} />}
      {dialog === 'keys' && <KeyList onClose={() => setDialog(null)} />}
    </>
  );
}

/** `/` searches, `?` lists the keys, and the digits open the pages of the navigation. */
function useFrameKeys(areas: readonly Area[], open: (dialog: 'search' | 'keys') => void): void {
  const t = useFrameTexts();
  const language = useLanguage();
  const pages = areas
    .slice(0, 9)
    .map(({ path, title }, index): [string, Key] => [
      String(index + 1),
      { does: title[language], press: () => (location.hash = addressOf(path)) },
    ]);
  useKeys({
    '/': { does: t.search, press: () => open('search') },
    '?': { does: t.keys, press: () => open('keys') },
    ...Object.fromEntries(pages),
  });
}
