import type { JSX } from 'preact';
import { useId, useLayoutEffect, useRef } from 'preact/hooks';
import type { CartChange } from './cart.js';
import { useChoiceBarTexts } from './choice-bar-texts.js';

interface Props {
  change: CartChange;
  onAnswered: () => void;
}

/** Asks before an item takes the place of others in the cart. The safe choice gets the focus, so pressing Enter twice drops nothing. */
export function ReplaceQuestion({ change: { dropped, isOverLimit, apply }, onAnswered }: Props): JSX.Element {
  const t = useChoiceBarTexts().replace;
  const root = useRef<HTMLDivElement>(null);
  const questionId = useId();
  useLayoutEffect(() => {
    root.current!.querySelector('button')!.focus({ preventScroll: true });
    root.current!.scrollIntoView({ block: 'center' });
  }, []);
  const answer = (isAgreed: boolean): void => {
    root.current!.parentElement!.querySelector<HTMLElement>('.main')?.focus({ preventScroll: true });
    onAnswered();
    if (isAgreed) apply();
  };
  return (
    <div
      ref={root}
      class="row notice replace"
      role="group"
      aria-labelledby={questionId}
      onKeyDown={({ key }) => key === 'Escape' && answer(false)}
    >
      <p id={questionId}>
        {isOverLimit && `${t.overLimit} `}
        {t.question(dropped.map(({ title }) => title))}
      </p>
      <button onClick={() => answer(false)}>{t.keep}</button>
      <button onClick={() => answer(true)}>{t.confirm}</button>
    </div>
  );
}
