import { readFileSync } from 'node:fs';
import path from 'node:path';
import { languageFiles } from '../../libs/client/src/languages/list.ts';

const client = path.resolve(import.meta.dirname, '../../libs/client/src');
const fileOf = (tag) => path.join(client, 'languages', `${tag}.ts`);
const tags = Object.keys(languageFiles);
/** A call that makes a table of texts, up to the name of its section. */
const tableCall = /\b((?:buyerTextsOf|textTable|splitTextTable)(?:<.*>)?\(\s*)'(\w+)'/g;

/** One section of a language's file as a module. `helpers` is a module with everything that the file does not export. */
function sectionOf(file, section) {
  const statements = readFileSync(file, 'utf8').split(/^(?=(?:export|import|const|function|interface|type) )/m);
  const helpers = statements.filter((one) => !one.startsWith('export '));
  const names = helpers.flatMap((one) => /^(?:const|function) (\w+)/.exec(one)?.[1] ?? []).join();
  if (section === 'helpers') return `${helpers.join('')}export { ${names} };`;
  return [
    ...helpers.filter((one) => one.startsWith('import ')),
    `import { ${names} } from ${JSON.stringify(`${file}?section=helpers`)};\n`,
    statements.find((one) => /^export const (\w+)/.exec(one)?.[1] === section) ?? `export const ${section} = {};`,
  ].join('');
}

/** Makes each table of a module bring its translations along. */
function withTranslations(code) {
  const imports = [];
  const changed = code.replaceAll(tableCall, (_, call, section) => {
    const members = tags.map((tag, at) => {
      imports.push(
        `import { ${section} as ${section}$${at} } from ${JSON.stringify(`${fileOf(tag)}?section=${section}`)};`,
      );
      return `'${tag}': ${section}$${at}`;
    });
    return `${call}addSection('${section}', { ${members.join()} })`;
  });
  if (imports.length === 0) return null;
  imports.push(`import { addSection } from ${JSON.stringify(path.join(client, 'texts/translation.ts'))};`);
  return { code: changed + imports.join('\n'), map: null };
}

/** Puts each text into the script that shows it, in all languages. So no language costs a request, and no page gets the texts of mails. */
export const languages = {
  name: 'languages',
  enforce: 'pre',
  load(id) {
    const [file, section] = id.split('?section=');
    if (section) this.addWatchFile(file);
    return section ? { code: sectionOf(file, section), moduleSideEffects: false } : null;
  },
  transform(code, id) {
    if (id === fileOf('list')) return { code: code.replaceAll(/import\([^)]+\)/g, '({})'), map: null };
    return id.endsWith('.ts') ? withTranslations(code) : null;
  },
};
