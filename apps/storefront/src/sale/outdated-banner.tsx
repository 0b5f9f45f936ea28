import { refusalText, type Refusal, type Silence } from '@floodgate/client';
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { useIsScriptMissing } from '../scripts/later-script.js';
import { useWords } from '../texts/words.js';

/** Says why the page may be out of date. It stays at the top of the screen while the buyer scrolls. */
export function OutdatedBanner({ refusal }: { refusal: Refusal | null }): JSX.Element | null {
  const { t, language } = useWords();
  // The next request may be half a minute away, but the browser knows at once.
  const [isCut, setCut] = useState(false);
  useEffect(() => {
    const changed = ({ type }: Event): void => setCut(type === 'offline');
    const types = ['online', 'offline'];
    for (const type of types) addEventListener(type, changed);
    return () => types.forEach((type) => removeEventListener(type, changed));
  }, []);
  const isScriptMissing = useIsScriptMissing();
  // After an update of the platform, only a reload finds the scripts.
  if (isScriptMissing && !isCut && !refusal)
    return (
      <p class="outdated" role="alert">
        {t.notLoaded}{' '}
        <button class="link" onClick={() => location.reload()}>
          {t.reload}
        </button>
      </p>
    );
  const silence = isCut ? 'offline' : silenceOf(refusal);
  const text = silence ? t.silences[silence] : refusal && `${t.outdated} ${refusalText(refusal, language)}`;
  return text ? (
    <p class="outdated" role="alert">
      {text}
    </p>
  ) : null;
}

/** Null if the gateway has answered. The device may have reconnected since the request. */
function silenceOf(refusal: Refusal | null): Silence | null {
  if (refusal?.code !== 'NO_ANSWER') return null;
  if (!navigator.onLine) return 'offline';
  return refusal.silence === 'slow' ? 'slow' : 'unreachable';
}

/** Stands in the place of a page whose script or data has not arrived yet. */
export function StillLoading(): JSX.Element {
  const { t } = useWords();
  return (
    <>
      <OutdatedBanner refusal={null} />
      <p class="empty" role="status">
        {t.loading}
      </p>
    </>
  );
}
