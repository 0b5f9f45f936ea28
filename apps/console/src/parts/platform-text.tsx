import type { JSX } from 'preact';
import { usePartsTexts } from './parts.texts.js';
import { platformPhrases } from './platform.texts.js';
import { Technical } from './technical.js';
import { useLanguage } from './values.js';
import { reworded, type Phrase } from './words.js';

interface Props {
  /** An English message of the API. */
  text: string;
  phrases?: readonly Phrase[];
  /** The sentence for a message that no phrase fits. */
  otherwise?: string;
}

/** A message of the API in the console's own words. An unknown one gets a general sentence, and stands behind "Details". */
export function PlatformText({ text, phrases = platformPhrases, otherwise }: Props): JSX.Element {
  const t = usePartsTexts();
  const known = reworded(phrases, text, useLanguage());
  return (
    <>
      {known ?? otherwise ?? t.checkThis}
      {known === null && <Technical text={text} />}
    </>
  );
}
