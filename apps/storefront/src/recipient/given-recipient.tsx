import type { Recipient } from '@floodgate/client';
import { addressLines } from '@floodgate/contracts/address';
import type { JSX } from 'preact';
import { useWords } from '../texts/words.js';
import { useRecipientTexts } from './recipient-texts.js';

export function GivenRecipient({ recipient }: { recipient: Recipient }): JSX.Element {
  const t = useRecipientTexts();
  const { language } = useWords();
  const { phone, mail } = recipient;
  return (
    <>
      <p class="heading">{t.goesTo}</p>
      <p class="address" dir="auto">
        {[...addressLines(recipient, language), phone, mail].filter(Boolean).map((line, at) => (
          <span key={at}>{line} </span>
        ))}
      </p>
    </>
  );
}
