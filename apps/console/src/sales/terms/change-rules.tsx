import type { Schemas } from '@floodgate/client';
import type { ComponentChildren, JSX } from 'preact';
import { useQuery } from '../../parts/use-query.js';
import { useOutlookTexts } from '../outlook-texts.js';
import { fixedBy, FixedContext, nothingFixed, useFixed } from './fixed-fields.js';
import { useTermTexts, wordFor } from './terms-texts.js';

type Sale = Schemas['Sale'];

/** Locks the fields of an approved sale that cannot change any more. */
export function WithChangeRules({ sale, children }: { sale: Sale; children: ComponentChildren }): JSX.Element {
  const isApproved = sale.state !== 'DRAFT' && sale.state !== 'REJECTED';
  const { value: rules } = useQuery('getChangeRules', isApproved && { path: { id: sale.id } }, { everyMs: 30_000 });
  return <FixedContext.Provider value={rules ? fixedBy(rules, sale) : nothingFixed}>{children}</FixedContext.Provider>;
}

/** Says why fields are locked, and which changes wait for a second person. */
export function ChangeRulesBanner(): JSX.Element | null {
  const t = useOutlookTexts();
  const { fields } = useTermTexts();
  const { isApproved, consent } = useFixed();
  if (!isApproved) return null;
  const waiting = consent.map((name) => wordFor(fields, name.replace('items.', '')));
  return (
    <p class="notice change-rules">
      {t.fixed} {waiting.length > 0 && t.needsConsent(waiting.join(t.comma))}
    </p>
  );
}
