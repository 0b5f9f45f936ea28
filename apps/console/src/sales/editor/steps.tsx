import type { JSX } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { useIsUploading } from '../../pictures/use-upload.js';
import { useEditorTexts } from './editor-texts.js';
import type { Step } from './page-of.js';

interface Props {
  shown: readonly Step[];
  current: Step;
  /** Names the page, if a step has several. */
  page?: string;
  linkOf: (step: Step) => string;
}

/** The steps of the editor, with a link to each of the others. */
export function Steps({ shown, current, page = current, linkOf }: Props): JSX.Element {
  const t = useEditorTexts();
  const list = useRef<HTMLOListElement>(null);
  const before = useRef(page);
  // Another page starts at its top, also for keyboards and screen readers.
  useLayoutEffect(() => {
    if (before.current === page) return;
    before.current = page;
    scrollTo(0, 0);
    list.current?.querySelector<HTMLElement>('[aria-current] a')?.focus({ preventScroll: true });
  }, [page]);
  // A picture that is still on its way would be lost with its field.
  const isUploading = useIsUploading();
  return (
    <ol ref={list} class="steps" aria-label={t.stepsTitle} inert={isUploading}>
      {shown.map((step) => (
        <li key={step} aria-current={step === current ? 'step' : undefined}>
          <a href={linkOf(step)} data-step={step}>
            {t.steps[step]}
          </a>
        </li>
      ))}
    </ol>
  );
}
