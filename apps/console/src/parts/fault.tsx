import type { Refusal } from '@floodgate/client';
import type { JSX } from 'preact';
import { logInAgain } from '../frame/login.js';
import { faultTexts, usePartsTexts } from './parts.texts.js';
import { platformPhrases, refusalPhrases, useFieldNames } from './platform.texts.js';
import { Technical } from './technical.js';
import { useLanguage } from './values.js';
import { reworded } from './words.js';

interface Props {
  fault: Refusal | null;
  /** For what was only read: then the text promises nothing about an action. */
  onRetry?: () => void;
}

const errorsMax = 8;

/** Why something did not work, in words, and what to do. Nothing if there is no fault. */
export function Fault({ fault, onRetry }: Props): JSX.Element | null {
  const t = usePartsTexts();
  const language = useLanguage();
  if (!fault) return null;
  const isRead = onRetry !== undefined && (fault.status === 0 || fault.status >= 500);
  const errors = 'errors' in fault ? fault.errors.slice(0, errorsMax) : [];
  const sentence = reworded(refusalPhrases, fault.detail, language) ?? faultTexts[language][fault.code] ?? t.other;
  const said = errors.length > 0 ? errors.map(({ path, message }) => `${path} ${message}`.trim()) : [fault.detail];
  return (
    <div class="notice fault" role="alert">
      <p>{isRead ? t.noRead : sentence}</p>
      <FieldErrors errors={errors} />
      {/* Without an answer from the gateway, the detail is only the browser's. */}
      {fault.status !== 0 && <Technical text={[...said, fault.code, fault.requestId].filter(Boolean).join('\n')} />}
      {fault.code === 'UNAUTHENTICATED' ? (
        <button onClick={() => void logInAgain()}>{t.logIn}</button>
      ) : (
        onRetry && <button onClick={onRetry}>{t.retry}</button>
      )}
    </div>
  );
}

/** `/items/2/price/amount` reads as `Products 3 › Price › Amount`. Parts without a name are left out. */
function FieldErrors({ errors }: { errors: readonly { path: string; message: string }[] }): JSX.Element | null {
  const t = usePartsTexts();
  const names = useFieldNames();
  const language = useLanguage();
  const lines = errors.flatMap(({ path, message }) => {
    const place = [...path.matchAll(/\/([a-z]\w*)(?:\/(\d+))?/gi)]
      .filter(([, name]) => Object.hasOwn(names, name!))
      .map(([, name, at]) => (at ? `${names[name!]} ${Number(at) + 1}` : names[name!]))
      .join(' › ');
    const sentence = reworded(platformPhrases, message, language);
    return place ? [t.inField(place, sentence ?? t.checkThis)] : (sentence ?? []);
  });
  if (lines.length === 0) return null;
  return (
    <ul class="detail">
      {[...new Set(lines)].map((line) => (
        <li key={line}>{line}</li>
      ))}
    </ul>
  );
}
