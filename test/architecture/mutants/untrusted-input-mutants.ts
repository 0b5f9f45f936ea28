import type { Mutant } from '../../../tools/commands/src/mutants/mutant.js';

/** Texts, files and addresses of strangers run no code, and reach nothing inside. */
export const untrustedInputMutants: readonly Mutant[] = [
  {
    name: 'webhooks-lead-inside',
    guard: 'in production, merchants cannot let the platform call its own network',
    file: 'apps/fulfilment/src/webhooks/webhook-clients.ts',
    find: "NODE_ENV === 'production' ? 'public' : 'any'",
    replace: "NODE_ENV === 'production' ? 'any' : 'any'",
    test: {
      path: 'apps/fulfilment/src/webhooks/webhooks.int-spec.ts',
      name: 'must lead to the internet in production',
    },
  },
  {
    name: 'preview-not-escaped',
    guard: "a merchant's text stays text in the HTML of a sale",
    file: 'apps/gateway/src/pages/link-preview.ts',
    find: '<title>${escapeHtml(',
    replace: '<title>${String(',
    test: { path: 'apps/gateway/src/pages/link-preview.spec.ts', name: 'text as text' },
  },
  {
    name: 'mail-frame-runs-scripts',
    guard: "the frame of a mail's preview runs no script",
    file: 'apps/gateway/src/pages/page-files.ts',
    find: '"default-src \'none\'",\n    "style-src \'unsafe-inline\'",',
    replace: '"style-src \'unsafe-inline\'",',
    test: { path: 'apps/gateway/src/pages/page-files.spec.ts', name: 'include an empty frame for mails' },
  },
  {
    name: 'mail-address-with-hidden-recipient',
    guard: 'a mail address cannot hide another recipient',
    file: 'libs/contracts/src/people/mail-address.ts',
    find: ' || /=\\?.*\\?=/.test(name)',
    replace: '',
    test: {
      path: 'libs/contracts/src/people/mail-address.spec.ts',
      name: 'refuses an encoded word, which may hide another recipient',
    },
  },
  {
    name: 'link-with-a-script',
    guard: "a link in a shop's footer cannot run a script",
    file: 'libs/contracts/src/terms/term-kinds.ts',
    find: "URL.canParse(url) && new URL(url).protocol === 'https:'",
    replace: 'URL.canParse(url)',
    test: { path: 'apps/promotion/src/shop/shop.int-spec.ts', name: 'a link that runs a script' },
  },
  {
    name: 'redeemed-code-is-imported',
    guard: 'an upload skips codes that the file marks as redeemed, and return labels',
    file: 'apps/gateway/src/admin/uploads/column-map.ts',
    find: 'if (reason) return',
    replace: 'if (reason && at < 0) return',
    test: { path: 'apps/gateway/src/admin/codes/code-import.spec.ts', name: 'marks as unusable' },
  },
  {
    name: 'code-with-unknown-status-is-imported',
    guard: 'an upload skips codes whose status may be an unfamiliar word for "used"',
    file: 'libs/contracts/src/tables/lists/row-states.ts',
    find: ".test(text)) ? 'row-status-unknown' : null",
    replace: '.test(text)) ? null : null',
    test: { path: 'apps/gateway/src/admin/codes/code-import.spec.ts', name: 'whose status is unknown' },
  },
  {
    name: 'rounded-code-is-imported',
    guard: 'codes that a spreadsheet has rounded are not sold',
    file: 'libs/contracts/src/tables/column-check.ts',
    find: 'this.isRounded && roundedNumber.test(text)',
    replace: 'false',
    test: { path: 'libs/contracts/src/tables/column-check.spec.ts', name: 'has rounded them all' },
  },
];
