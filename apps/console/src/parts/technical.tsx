import type { JSX } from 'preact';
import { usePartsTexts } from './parts-texts.js';

/** What the API says in English, folded up. Merchants can pass it on to the people who run the platform. */
export function Technical({ text }: { text: string }): JSX.Element {
  return (
    <details class="technical">
      <summary>{usePartsTexts().details}</summary>
      <samp lang="en">{text}</samp>
    </details>
  );
}
