import type { JSX } from 'preact';
import { useEditorTexts } from './editor.texts.js';

export const steps = ['kind', 'products', 'details', 'checkout'] as const;
export type Step = (typeof steps)[number];

interface Props {
  shown: readonly Step[];
  current: Step;
  linkOf: (step: Step) => string;
}

/** The steps of the editor, with a link to each of the others. */
export function Steps({ shown, current, linkOf }: Props): JSX.Element {
  const t = useEditorTexts();
  return (
    <ol class="steps" aria-label={t.stepsTitle}>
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
