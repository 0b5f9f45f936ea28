import type { Mutant } from '../../../tools/commands/src/mutants/mutant.js';

/** Texts, files and addresses of strangers run no code, and reach nothing inside. */
export const untrustedInputMutants: readonly Mutant[] = [
  {
    name: 'webhooks-lead-inside',
    guard: 'in production, merchants cannot let the platform call its own network',
    file: 'apps/fulfilment/src/webhooks/webhooks.module.ts',
    find: "config.NODE_ENV === 'production' ? 'public' : 'any'",
    replace: "config.NODE_ENV === 'production' ? 'any' : 'any'",
    test: {
      path: 'apps/fulfilment/src/webhooks/webhooks.int-spec.ts',
      name: 'must lead to the internet in production',
    },
  },
  {
    name: 'preview-not-escaped',
    guard: "a merchant's text stays text in the HTML of a sale",
    file: 'apps/gateway/src/pages/link-preview.ts',
    find: 'entities[character]!',
    replace: 'entities[character] ? character : ""',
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
    name: 'mail-with-markup',
    guard: "a merchant's text is no HTML in a mail",
    file: 'apps/notification/src/compose/markup.ts',
    find: 'return escaped(String(part));',
    replace: 'return String(part);',
    test: { path: 'apps/notification/src/samples/sample-mail.spec.ts', name: "keeps a merchant's text as text" },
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
    name: 'any-file-is-a-picture',
    guard: 'only JPEG, PNG, WebP and AVIF are stored and served',
    file: 'libs/contracts/src/shop/picture-file.ts',
    find: 'formats.find(([signature]) => signature.test(head))',
    replace: 'formats[0]',
    test: { path: 'apps/gateway/src/pictures/pictures.spec.ts', name: 'is refused, and not passed on' },
  },
  {
    name: 'link-with-a-script',
    guard: "a link in a shop's footer cannot run a script",
    file: 'libs/contracts/src/terms/term-kinds.ts',
    find: "URL.canParse(url) && new URL(url).protocol === 'https:'",
    replace: 'URL.canParse(url)',
    test: { path: 'apps/promotion/src/shop/shop.int-spec.ts', name: 'a link that runs a script' },
  },
];
