import type { JSX } from 'preact';
import { useQuery } from '../../parts/use-query.js';
import { useApprovalTexts } from './approval-texts.js';

/** Tells a merchant whom to ask. The platform does not know the roles at an identity provider, so it then names earlier approvers. */
export function Approvers(): JSX.Element | null {
  const t = useApprovalTexts();
  const { value } = useQuery('getApprovers', {});
  if (!value) return null;
  const [label, accounts] = value.listed.length > 0 ? [t.listed, value.listed] : [t.earlier, value.earlier];
  return <p class="approvers">{accounts.length > 0 ? `${label} ${accounts.join(t.comma)}` : t.nobody}</p>;
}
