import { useLater } from '@floodgate/pages';
import type { JSX } from 'preact';
import { useRef, useState } from 'preact/hooks';
import { Picture } from '../../look/picture.js';
import { useWords } from '../../texts/words.js';
import { Pictures, type PicturesProps } from './pictures.js';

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
