import ts from 'typescript';

interface Source {
  readonly path: string;
  readonly text: string;
}

interface RetiredWord {
  /** One part of a name, in lower case. */
  readonly word: RegExp;
  readonly use: string;
  /** The files in which the word has its one remaining meaning. */
  readonly except?: RegExp;
}

/** Words that a newcomer would not search for, or that had several meanings. */
const retiredWords: readonly RetiredWord[] = [
  // A person is asked, and answers: in a form, in a terminal, or by support.
  {
    word: /^(un)?ask(s|ed|ing|ers?)?$/,
    use: 'request',
    except: /^(apps\/(console|storefront)|libs\/pages|deploy\/server)\/|^apps\/cli\/src\/(main|run-cli)\.ts/,
  },
  {
    word: /^(un)?answer(s|ed|ing|ers?)?$/,
    use: 'response',
    except: /^deploy\/server\/|^apps\/console\/src\/(sales|spreadsheet|support)\/|withdrawal/,
  },
  // Tests inject faults.
  {
    word: /^fault[sy]?$/,
    use: 'error',
    except:
      /^tools\/chaos\/|^test\/(drills|architecture\/model)\/|\/faults\.ts$|\b(faults|fault-matrix|saga)\b.*spec\.ts$/,
  },
  { word: /^rids?$/, use: 'reservationId' },
  { word: /^notice[sd]?$/, use: 'webhook, event or toast' },
  { word: /^(tell(s|ing)?|told)$/, use: 'notify' },
  { word: /^wish(e[sd]|ing)?$/, use: 'waitlist entry' },
  { word: /^book(s|ed|ings?)?$/, use: 'statement or record' },
  { word: /^boards?$/, use: 'sale cache or stock update' },
  { word: /^news$/, use: 'update' },
  { word: /^stor(y|ies)$/, use: 'timeline' },
  { word: /^((un)?judg(e[sd]?|ements?)|arbiters?)$/, use: 'validate or decide' },
  { word: /^(keeper|desk)s?$/, use: 'service or refresher' },
  { word: /^mend(s|e[dr])?$/, use: 'repair' },
  { word: /^vectors?$/, use: 'batch' },
  { word: /^sluice$/, use: 'backpressure' },
  { word: /^unspoken$/, use: 'unconfirmed' },
  { word: /^ways?$/, use: 'transport', except: /^(?!libs\/platform\/src\/(messaging|outbox))/ },
  { word: /^letters?$/, use: 'mail', except: /^(?!apps\/notification)|\/login\// },
];

/** Words with several meanings. A local name may be one of them, but an exported name must say which meaning it has. */
const ambiguous = /^(answer|entry|entries|letters?|lines?|withdrawals?)$/i;

/** The roles that may follow the dot in `what-it-is.role.ts`. */
export const fileRoles = [
  'client',
  'config',
  'consumer',
  'controller',
  'decorator',
  'entity',
  'filter',
  'generated',
  'guard',
  'job',
  'migration',
  'module',
  'saga',
  'service',
  'store',
];

export interface Use {
  readonly name: string;
  /** A property or a method, as opposed to a variable, a function, a class or a type. */
  readonly isField: boolean;
  readonly use: string;
}

const partsOf = (name: string): string[] =>
  (name.match(/[A-Z]+(?![a-z])|[A-Z]?[a-z]+/g) ?? []).map((part) => part.toLowerCase());

const wordsByName = new Map<string, readonly RetiredWord[]>();

/** What to use instead, if the name has a word that is retired in this file. */
export function replacementFor(name: string, path: string): string | undefined {
  if (!wordsByName.has(name)) {
    const parts = partsOf(name);
    wordsByName.set(
      name,
      retiredWords.filter(({ word }) => parts.some((part) => word.test(part))),
    );
  }
  return wordsByName.get(name)!.find(({ except }) => !except?.test(path))?.use;
}

/** The names that a file declares with a retired word. Codes, settings and tables (`A_B`, `a_b`) are released names. */
export function retiredNames({ path, text }: Source): Use[] {
  // Most files have no such word, and need not be parsed.
  if (!text.match(/[A-Za-z]+/g)?.some((name) => replacementFor(name, path))) return [];
  const found: Use[] = [];
  const visit = (node: ts.Node): void => {
    const isField =
      ts.isClassElement(node) ||
      (ts.isParameter(node) && node.modifiers?.some(ts.isModifier) === true) ||
      ts.isTypeElement(node) ||
      ts.isObjectLiteralElement(node);
    const name = isField || isBinding(node) ? (node as ts.NamedDeclaration).name : undefined;
    if (name && ts.isIdentifier(name) && !/[A-Za-z]_|^[A-Z]+$/.test(name.text)) {
      const use = replacementFor(name.text, path);
      if (use) found.push({ name: name.text, isField, use });
    }
    ts.forEachChild(node, visit);
  };
  visit(ts.createSourceFile(path, text, ts.ScriptTarget.Latest));
  return found;
}

/** `const { rid } = order` declares no name of its own: it reads a field. */
const isBinding = (node: ts.Node): boolean =>
  ts.isVariableDeclaration(node) ||
  ts.isParameter(node) ||
  (ts.isBindingElement(node) && node.propertyName !== undefined) ||
  ts.isFunctionDeclaration(node) ||
  ts.isClassDeclaration(node) ||
  ts.isInterfaceDeclaration(node) ||
  ts.isTypeAliasDeclaration(node) ||
  ts.isTypeParameterDeclaration(node) ||
  (ts.isExportSpecifier(node) && node.propertyName !== undefined);

export const ambiguousTypes = ({ text }: Source): string[] =>
  [...text.matchAll(/^export (?:class|interface|type) (\w+)/gm)]
    .map((match) => match[1]!)
    .filter((name) => ambiguous.test(name));

/** The parts of a file's name between its first dot and its ending, apart from the kind of a test. */
export const rolesOf = (path: string): string[] =>
  path
    .replace(/^.*\//, '')
    .replace(/(\.((int-|e2e-|drill-)?spec|d))?\.\w+$/, '')
    .split('.')
    .slice(1);

/** Released migrations never change, and the others follow the names of the API. */
export const isChecked = ({ path }: Source): boolean =>
  !/\.migration\.ts$|\.generated\.ts$|^libs\/client\/src\/languages\/|^test\/architecture\/(retired|kept)-/.test(path);

/** The files whose words are released fields: those of the API, and the keys of the texts that shops translate. */
export const releasedFieldFiles = 'libs/{contracts/src/api/types.generated,client/src/languages/de}.ts';
