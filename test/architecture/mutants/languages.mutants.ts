import type { Mutant } from '../../../tools/commands/src/mutants/mutant.js';

const mailTest = {
  path: 'apps/notification/src/tell-buyer/tell-buyer.consumer.int-spec.ts',
  name: 'chooses a language that has a file',
};
const pagesTest = 'test/browser/storefront/languages.int-spec.ts';

/** The guards of the languages of buyers' pages and mails. */
export const languageMutants: readonly Mutant[] = [
  {
    name: 'language-without-fallback',
    guard: 'a text that a language lacks is English',
    file: 'libs/client/src/texts/translation.ts',
    find: 'return translated ?? english;',
    replace: 'return translated;',
    test: { path: 'libs/client/src/texts/translation.spec.ts', name: 'a text that a language lacks' },
  },
  {
    name: 'language-unknown-accepted',
    guard: 'a language without texts is refused for mails',
    file: 'apps/notification/src/tell-buyer/contact.controller.ts',
    find: 'known === translation',
    replace: 'known',
    test: mailTest,
  },
  {
    name: 'language-broken-file-is-used',
    guard: 'a page whose file cannot be loaded says that it is English',
    file: 'libs/client/src/texts/buyer-language.ts',
    find: "return 'en';",
    replace: 'return language;',
    test: { path: pagesTest, name: 'cannot be loaded' },
  },
];
