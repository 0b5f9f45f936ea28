import type { Language, Schemas } from '@floodgate/client';
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { useKeys } from '../../parts/keys.js';
import { copy } from '../../parts/toast.js';
import { useLanguage } from '../../parts/values.js';
import type { Reader } from './letters.js';
import { useSupportTexts } from '../support-texts.js';

/** The message to the buyer, in the buyer's language. */
export function ReplyBox({
  write,
  reader,
  hasKey = false,
}: {
  write: (language: Language) => string;
  reader: Reader;
  hasKey?: boolean;
}): JSX.Element {
  const t = useSupportTexts();
  const [chosen, setChosen] = useState<Language | null>(null);
  const language = chosen ?? reader.language;
  const other = language === 'en' ? 'zh-CN' : 'en';
  const text = write(language);
  useKeys(hasKey ? { c: { does: t.copyKey, press: () => copy(text, t.copied) } } : {});
  return (
    <div class="answer">
      <b>{t.answer}</b>
      <p lang={language} class="letter">
        {text}
      </p>
      <div class="row">
        <button class="primary copy" onClick={() => copy(text, t.copied)}>
          {t.copy}
        </button>
        <button class="link" onClick={() => setChosen(other)}>
          {t.otherLanguage[other]}
        </button>
      </div>
    </div>
  );
}

/** Staff's own language stands in while the buyer's is unknown. */
export function useReader({ language, timeZone }: Schemas['Story']): Reader {
  const pageLanguage = useLanguage();
  return { language: language ?? pageLanguage, timeZone };
}
