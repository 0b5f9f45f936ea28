import type { JSX } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { useWords } from '../../texts/words.js';
import { Pictures, type PicturesProps } from './pictures.js';
import { useZoomTexts } from './zoom-texts.js';
import css from './zoom.css?inline';

const styles = new CSSStyleSheet();
styles.replaceSync(css);

interface Props extends Omit<PicturesProps, 'isFirst'> {
  /** The index of the picture that is shown first. */
  first: number;
  onClose: () => void;
}

/** The pictures as large as the screen. Two fingers enlarge them further, as any page. */
export function Zoom({ first, onClose, ...pictures }: Props): JSX.Element {
  const { t } = useWords();
  const { close, previous, next } = useZoomTexts();
  const dialog = useRef<HTMLDialogElement>(null);
  const move = (steps: number): void => {
    const row = dialog.current?.firstElementChild;
    row?.scrollBy(steps * row.clientWidth, 0);
  };
  useLayoutEffect(() => {
    const tree = dialog.current?.getRootNode();
    if (tree instanceof ShadowRoot && !tree.adoptedStyleSheets.includes(styles)) tree.adoptedStyleSheets.push(styles);
    dialog.current?.showModal();
    move(first);
  }, []);
  return (
    <dialog ref={dialog} class="zoom" aria-label={t.pictures(pictures.title)} onClose={onClose}>
      <Pictures {...pictures} isFirst />
      <button class="close" onClick={() => dialog.current?.close()}>
        {close}
      </button>
      {pictures.urls.length > 1 && (
        <div class="row">
          <button aria-label={previous} onClick={() => move(-1)}>
            ←
          </button>
          <button aria-label={next} onClick={() => move(1)}>
            →
          </button>
        </div>
      )}
    </dialog>
  );
}
