import { useLater } from '@floodgate/pages';
import type { JSX } from 'preact';
import { useRef, useState } from 'preact/hooks';
import { Picture } from '../look/picture.js';
import { useWords } from '../texts/words.js';

export interface PicturesProps {
  urls: readonly string[];
  title: string;
  /** The gateway's address, for paths on its host. */
  base: string;
  isFirst: boolean;
}

/** Pictures side by side. The browser moves them with a swipe or the arrow keys. */
export function Pictures({ urls, title, base, isFirst }: PicturesProps): JSX.Element {
  const { t } = useWords();
  return (
    <div class="pictures" tabIndex={urls[1] ? 0 : undefined} role="group" aria-label={t.pictures(title)}>
      {(urls[0] ? urls : [null]).map((url, at) => (
        <Picture key={at} url={url} title={title} base={base} isFirst={isFirst && at === 0} />
      ))}
    </div>
  );
}

/** The pictures of a product page, with thumbnails, and a larger view. */
export function Gallery(props: PicturesProps): JSX.Element {
  const { urls, title, base } = props;
  const { t } = useWords();
  const stage = useRef<HTMLDivElement>(null);
  const [current, setCurrent] = useState(0);
  const [isLarge, setLarge] = useState(false);
  const zoom = useLater(isLarge, () => import('./zoom.js'));
  const row = (): Element | null | undefined => stage.current?.firstElementChild;
  const show = (at: number): void => row()?.scrollTo(at * (stage.current?.clientWidth ?? 0), 0);
  return (
    <div class="gallery">
      <div
        ref={stage}
        class="stage"
        onScrollCapture={({ currentTarget }) =>
          setCurrent(Math.round((row()?.scrollLeft ?? 0) / currentTarget.clientWidth))
        }
        onClick={() => setLarge(urls.length > 0)}
      >
        <Pictures {...props} />
        {urls[0] && (
          <button class="enlarge" aria-label={t.enlarge}>
            <svg viewBox="0 0 20 20">
              <path d="M12 2h6v6m0-6-6 6M8 18H2v-6m0 6 6-6" />
            </svg>
          </button>
        )}
      </div>
      {urls[1] && (
        <div class="thumbnails">
          {urls.map((url, at) => (
            <button key={at} aria-label={t.picture(at + 1)} aria-current={at === current} onClick={() => show(at)}>
              <Picture url={url} title={title} base={base} />
            </button>
          ))}
        </div>
      )}
      {isLarge && zoom && <zoom.Zoom {...{ urls, title, base }} first={current} onClose={() => setLarge(false)} />}
    </div>
  );
}
