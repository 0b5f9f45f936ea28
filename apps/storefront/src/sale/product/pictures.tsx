import type { JSX } from 'preact';
import { Picture } from '../../look/picture.js';
import { useWords } from '../../texts/words.js';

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
