import type { Refusal } from '@floodgate/client';
import type { JSX } from 'preact';
import { logInAgain } from '../frame/login.js';
import { faultTexts, usePartsTexts } from './parts.texts.js';
import { useLanguage } from './values.js';

interface Props {
  fault: Refusal | null;
  /** For what was only read: then the text promises nothing about an action. */
  onRetry?: () => void;
}

/** Why something did not work, in words, and what to do. Nothing if there is no fault. */
export function Fault({ fault, onRetry }: Props): JSX.Element | null {
  const t = usePartsTexts();
  const language = useLanguage();
  if (!fault) return null;
  const isRead = onRetry !== undefined && (fault.status === 0 || fault.status >= 500);
  const errors = 'errors' in fault ? fault.errors : [];
  // Without an answer from the gateway, the detail is only the browser's.
  const detail = fault.status === 0 || errors.length > 0 ? null : fault.detail;
  return (
    <div class="notice fault" role="alert">
      <p>{isRead ? t.noRead : (faultTexts[language][fault.code] ?? t.other)}</p>
      {detail && <p class="detail">{detail}</p>}
      {errors.length > 0 && (
        <ul class="detail">
          {errors.slice(0, 8).map(({ path, message }) => (
            <li key={path}>
              <code>{path || '/'}</code> {message}
            </li>
          ))}
        </ul>
      )}
      {fault.code === 'UNAUTHENTICATED' ? (
        <button onClick={() => void logInAgain()}>{t.logIn}</button>
      ) : (
        onRetry && <button onClick={onRetry}>{t.retry}</button>
      )}
    </div>
  );
}
