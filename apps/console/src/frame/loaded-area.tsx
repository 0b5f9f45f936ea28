import type { JSX } from 'preact';
import { useEffect, useErrorBoundary, useState } from 'preact/hooks';
import { Empty } from '../parts/empty.js';
import { useLanguage } from '../parts/values.js';
import { useFrameTexts } from './frame-texts.js';
import type { Area, PageProps } from './page.js';

/** Loads the code of an area, and shows its page. An error in it does not stop the navigation. */
export function LoadedArea({ area, me, place }: PageProps & { area: Area }): JSX.Element | null {
  const t = useFrameTexts();
  const language = useLanguage();
  const [loaded, setLoaded] = useState<Awaited<ReturnType<Area['load']>> | 'failed' | null>(null);
  const [error] = useErrorBoundary((thrown) => console.error(thrown));
  useEffect(() => {
    area.load().then(setLoaded, () => setLoaded('failed'));
  }, [area]);
  useEffect(() => {
    document.title = `${area.title[language]} · Floodgate`;
  }, [area, language]);
  if (error !== undefined || loaded === 'failed')
    return (
      <Empty
        isPage
        next={
          <button class="primary" onClick={() => location.reload()}>
            {t.loadAgain}
          </button>
        }
      >
        {error === undefined ? `${t.notLoaded}. ${t.notLoadedHint}` : t.broken}
      </Empty>
    );
  return loaded && <loaded.default me={me} place={place} />;
}
