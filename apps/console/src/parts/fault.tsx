import type { Refusal, Schemas } from '@floodgate/client';
import type { JSX } from 'preact';
import { logInAgain } from '../frame/login.js';
import { fieldName } from '../reasons/field-names.texts.js';
import { isGeneral, reasonText } from '../reasons/reason-text.js';
import { faultTexts, usePartsTexts } from './parts.texts.js';
import { Technical } from './technical.js';
import { useLanguage } from './values.js';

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
  const own = reasonText(fault, language);
  const sentence = own ?? faultTexts[language][fault.code] ?? t.other;
  // A gateway of another release may send no key, or an unknown one. Then only its English says what is wrong.
  const isUntranslated = fault.requestId !== undefined && own === null && !isGeneral(fault) && errors.length === 0;
  const said = errors.length > 0 ? errors.map(({ path, message }) => `${path} ${message}`.trim()) : [fault.detail];
  return (
    <div class="notice fault" role="alert">
      <p>{isRead ? t.noRead : sentence}</p>
      {isUntranslated && !isRead && <p lang="en">{fault.detail}</p>}
      <FieldErrors errors={own === null ? errors : errors.filter(({ reason }) => reason !== fault.reason)} />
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
function FieldErrors({ errors }: { errors: Schemas['InvalidRequestProblem']['errors'] }): JSX.Element | null {
  const t = usePartsTexts();
  const language = useLanguage();
  const lines = errors.flatMap((error) => {
    const place = [...error.path.matchAll(/\/([a-z]\w*)(?:\/(\d+))?/gi)]
      .flatMap(([, name, at]) => {
        const label = fieldName(name!, language);
        return label === null ? [] : [at ? `${label} ${Number(at) + 1}` : label];
      })
      .join(' › ');
    const sentence = reasonText(error, language) ?? (isGeneral(error) ? null : error.message);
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
