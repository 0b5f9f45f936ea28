import path from 'node:path';
import { languageFiles } from '../../libs/client/src/languages/list.ts';

/** The file of a language, and the tables that are loaded like one. */
const languageFile = /libs\/client\/src\/languages\/(?!list\.)([\w-]+)\.ts$/;
const tables = { en: 'storefront/src/texts/english.ts', zh: 'storefront/src/texts/chinese.ts' };
const incomplete = Object.keys(languageFiles).filter((tag) => !languageFiles[tag].isComplete);

const laterQuery = '?later';
const laterTextsFile = path.resolve(import.meta.dirname, '../../libs/pages/src/texts/later-texts.ts');
const isFirstSection = (section) => section === 'client' || section === 'storefront';
const isMailSection = (section) => /^mails$|Mails$/.test(section);
const exportOnly = (code, isWanted) =>
  code.replaceAll(/^export (?=const (\w+))/gm, (word, section) => (isWanted(section) ? word : ''));

/** Splits the file of a language: the sections of the first view, and those of all other pages. No page gets the sections of mails. */
function splitLanguage(code, id) {
  const tag = languageFile.exec(id.replace(laterQuery, ''))?.[1];
  if (!tag) return null;
  if (id.endsWith(laterQuery))
    return { code: exportOnly(code, (section) => !isFirstSection(section) && !isMailSection(section)), map: null };
  const loader = `
import { addTranslation } from '../texts/translation.js';
import { laterTexts } from ${JSON.stringify(laterTextsFile)};
laterTexts.loaders.push(async () => addTranslation('${tag}', await import('./${tag}.ts${laterQuery}')));`;
  return { code: exportOnly(code, isFirstSection) + loader, map: null };
}

const englishToo = incomplete.map((tag) => `tag=='${tag.split('-')[0]}'&&files.en,`).join('');

/**
 * Runs in index.html, and asks for the texts that src/texts/page-language.ts will want, and for the script of a sale, so that they cost no
 * further round trip. The gateway makes a path absolute if it follows `="`.
 */
const preload = (files, saleFile) => `{const folder="./assets/",files=${JSON.stringify(files)},
tag=[new URLSearchParams(location.search).get('lang'),localStorage.getItem('floodgate language'),...navigator.languages,'en']
.map(tag=>tag?.toLowerCase().split(/[-_]/)[0]).find(tag=>files[tag]);
for(const file of[files[tag],${englishToo}sale&&${JSON.stringify(saleFile)}])file&&document.head.append(Object.assign(document.createElement('link'),{rel:'modulepreload',href:folder+file}))}`;

/** Lets a visitor load the texts of one language, and none of the mails. */
export const languages = {
  name: 'languages',
  config: () => ({ resolve: { alias: [{ find: /^@floodgate\/client$/, replacement: '@floodgate/client/lean' }] } }),
  transform: splitLanguage,
  transformIndexHtml: {
    order: 'post',
    handler: (html, { bundle }) =>
      bundle ? html.replace('</script>', `${preload(filesOf(bundle), saleFileOf(bundle))}</script>`) : html,
  },
  // A shop's page preloads nothing, so the element's script brings English and Chinese along.
  generateBundle(_options, bundle) {
    const { en, zh } = filesOf(bundle);
    const element = bundle['floodgate-sale.js'];
    element.code = `import"./assets/${en}";import"./assets/${zh}";${element.code}`;
  },
};

const saleFileOf = (bundle) =>
  path.basename(
    Object.values(bundle).find(({ moduleIds }) => moduleIds?.some((id) => id.endsWith('/sale-element.tsx'))).fileName,
  );

/** The names of the built files, by the language's tag without its region. */
const filesOf = (bundle) =>
  Object.fromEntries(
    Object.values(bundle).flatMap(({ moduleIds = [], fileName }) =>
      moduleIds.flatMap((id) => {
        const tag = Object.keys(tables).find((one) => id.endsWith(tables[one])) ?? languageFile.exec(id)?.[1];
        return tag ? [[tag.split('-')[0], path.basename(fileName)]] : [];
      }),
    ),
  );
