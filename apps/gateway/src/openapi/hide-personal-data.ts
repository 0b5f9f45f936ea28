import {
  allTerms,
  apiName,
  hiddenText,
  hideAddressesIn,
  isPersonalAddress,
  may,
  seesAllRecipients,
  type Actor,
  type Refusal,
} from '@floodgate/contracts';

/*
 * Keys and roles that may not see recipients see no buyer's mail address, and no buyer's reason for a withdrawal. Every response passes
 * through this file, and a mail address is hidden in every field that is not listed here. So a new operation or field is safe by default.
 */

/** Fields that are never about a buyer. Nothing in them changes, because programs send them back. */
const openFields: ReadonlySet<string> = new Set([
  // What a merchant writes about a sale, and the merchant's own ids.
  ...Object.keys(allTerms)
    .filter((name) => name !== 'audience' && name !== 'recipient')
    .map(apiName),
  'activityTitle',
  'seller',
  'reference',
  'orderNumber',
  'shopOrderNumber',
  'code',
  'pin',
  // Accounts of staff.
  'actor',
  'submittedBy',
  'approvedBy',
  'editedBy',
  'proposedBy',
  'createdBy',
  'undoBy',
  // What the caller has sent.
  'errors',
]);

/** Fields in which an address may stand among other words. */
const freeTexts: ReadonlySet<string> = new Set(['reason', 'undoReason', 'detail', 'path', 'proposedChanges', 'params']);

/** Entries of the audit log whose subject is a merchant or a member of staff. */
const actionsAboutStaff: ReadonlySet<unknown> = new Set([
  'save-shop',
  'save-sale-defaults',
  'upload-picture',
  'remove-picture',
  'send-test-mail',
  'save-staff-member',
  'remove-staff-member',
  'end-staff-logins',
  'allow-self-publishing',
  'forbid-self-publishing',
  'log-in',
  'log-out',
]);

/** Operations whose responses are only about staff. */
export const isAboutStaff = (operationId: string): boolean => operationId === 'listStaff';

/** The body of a response as the actor may see it. The given value does not change. */
export const visibleBody = (actor: Actor, body: unknown): unknown =>
  seesAllRecipients(actor) ? body : hide(actor, '', body);

export const visibleRefusal = (actor: Actor, refusal: Refusal): Refusal => visibleBody(actor, refusal) as Refusal;

function hide(actor: Actor, field: string, value: unknown): unknown {
  if (openFields.has(field)) return value;
  if (typeof value === 'string') return hideInText(actor, field, value);
  if (Array.isArray(value)) return value.map((item) => hide(actor, field, item));
  if (!isRecord(value) || isOfOwnMerchant(actor, value)) return value;
  // The parameters of an error are parts of its `detail`, whatever their names are.
  const fields = Object.entries(value).map(([name, inner]) => [
    name,
    hide(actor, field === 'params' ? field : name, inner),
  ]);
  return { ...Object.fromEntries(fields), ...specialFields(field, value) };
}

function hideInText(actor: Actor, field: string, text: string): string {
  if (text === actor.accountId) return text;
  if (isPersonalAddress(text)) return hiddenText;
  return freeTexts.has(field) ? hideAddressesIn(text) : text;
}

/** A merchant who is also an auditor reads the orders of all merchants, and the buyers only of their own. */
function isOfOwnMerchant(actor: Actor, record: Record<string, unknown>): boolean {
  const { merchantId } = isRecord(record['sale']) ? record['sale'] : record;
  return typeof merchantId === 'string' && may(actor, 'see-recipients', { merchantId });
}

/** The fields of a record for which the general rule is not enough. */
function specialFields(field: string, record: Record<string, unknown>): object {
  if (field === 'buyerWithdrawals') return { reason: null };
  if (field === 'audience' && Array.isArray(record['accounts']))
    return shortenedAudience(record['accounts'] as string[]);
  return 'action' in record && 'subject' in record ? staffInAuditEntry(record) : {};
}

/** With `omitted`, a program that sends the sale back does not remove the accounts that it has not seen. */
function shortenedAudience(accounts: readonly string[]): object {
  const shown = accounts.filter((account) => !isPersonalAddress(account));
  return shown.length === accounts.length ? {} : { accounts: shown, omitted: accounts.length - shown.length };
}

/** Auditors must see which member of staff did what. Only a refused attempt can be a buyer's. */
function staffInAuditEntry({ action, accountId, subject, isStaff }: Record<string, unknown>): object {
  return {
    ...((action !== 'refused' || isStaff === true) && { accountId }),
    ...(actionsAboutStaff.has(action) && { subject }),
  };
}

const isRecord = (value: unknown): value is Record<string, unknown> => typeof value === 'object' && value !== null;
