import path from 'node:path';

/** The file of a language, and the tables that are loaded like one. */
const languageFile = /libs\/client\/src\/languages\/(?!list\.)([\w-]+)\.ts$/;
const tables = { en: 'storefront/src/texts/english.ts', zh: 'storefront/src/texts/chinese.ts' };

/**
 * Runs in index.html, and asks for the texts that src/texts/page-language.ts will want, and for the script of a sale, so that they cost no
 * further round trip. The gateway makes a path absolute if it follows `="`.
 */
const preload = (files, saleFile) => `{const folder="./assets/",files=${JSON.stringify(files)},
tag=[new URLSearchParams(location.search).get('lang'),localStorage.getItem('floodgate language'),...navigator.languages,'en']
.map(tag=>tag?.toLowerCase().split(/[-_]/)[0]).find(tag=>files[tag]);
for(const file of[files[tag],files[tag=='zh'?tag:'en'],sale&&${JSON.stringify(saleFile)}])file&&document.head.append(Object.assign(document.createElement('link'),{rel:'modulepreload',href:folder+file}))}`;

/** Lets a visitor load the texts of one language, and none of the mails. */
export const languages = {
  name: 'languages',
  config: () => ({ resolve: { alias: [{ find: /^@floodgate\/client$/, replacement: '@floodgate/client/lean' }] } }),
  transform: (code, id) =>
    languageFile.test(id) ? { code: code.replaceAll(/^export (?=const (mails|\w+Mails)\b)/gm, ''), map: null } : null,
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
