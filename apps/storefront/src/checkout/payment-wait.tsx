import { describePaymentWait } from '@floodgate/client';
import type { JSX } from 'preact';
import { showAtOnce } from '../look/show-at-once.js';
import { useWords, type Words } from '../texts/words.js';

/** What a Pay button says after the click. */
export const payingLabel = (waitMs: number | undefined, { t, language }: Words): string =>
  waitMs ? describePaymentWait(waitMs, language).countdown : t.paying;

/** Explains why the Pay button is counting down. */
export function PaymentWait({ waitMs }: { waitMs: number | undefined }): JSX.Element | null {
  const { language } = useWords();
  if (waitMs === undefined) return null;
  return (
    <p class="hint" role="status" ref={showAtOnce}>
      {describePaymentWait(waitMs, language).notice}
    </p>
  );
}
