import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { Picture } from '../../look/picture.js';
import { useWords } from '../../texts/words.js';

export interface PicturesProps {
  urls: readonly string[];
  title: string;
  /** The gateway's address, for paths on its host. */
  base: string;
  isFirst: boolean;
  /** How wide the page shows each, as in the HTML attribute. */
  sizes?: string;
}

/** Browsers also load lazy pictures that are far to the side, so the others get their address when the buyer moves the row. */
const loadedAtFirst = 2;

/** Pictures side by side. The browser moves them with a swipe or the arrow keys. */
export function Pictures({ urls, title, base, isFirst, sizes = '100vw' }: PicturesProps): JSX.Element {
  const { t } = useWords();
  const [isMoved, setMoved] = useState(false);
  return (
    <div
      class="pictures"
      tabIndex={urls[1] ? 0 : undefined}
      role="group"
      aria-label={t.pictures(title)}
      onScroll={() => setMoved(true)}
    >
      {(urls[0] ? urls : [null]).map((url, at) => (
        <Picture
          key={at}
          url={isMoved || at < loadedAtFirst ? url : null}
          title={title}
          base={base}
          sizes={sizes}
          isFirst={isFirst && at === 0}
        />
      ))}
    </div>
  );
}
