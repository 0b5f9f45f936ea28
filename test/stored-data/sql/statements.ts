import { globSync } from 'node:fs';
import path from 'node:path';
import ts from 'typescript';
import { bindPerson } from '@floodgate/platform';
import { SourceValues, type Call } from './source-values.js';

/** One form of a statement, with the types that TypeScript assumes for it. */
export interface Variant {
  /** `file:line` of the query, and of the callers that supply parts of it. */
  places: string[];
  text: string;
  /** `undefined` is a value of unknown type. `'more'` is a list of unknown length. */
  parameters: (ts.Type | undefined | 'more')[];
  row: ts.Type | undefined;
}

export const mistakesFile = 'test/stored-data/sql/mistakes.ts';
const root = path.resolve(import.meta.dirname, '../../..');
const paths = globSync(['{apps/{order,promotion,fulfilment,notification},libs/platform}/src/**/*.ts', mistakesFile], {
  cwd: root,
  exclude: ['**/*spec.ts', '*/*/src/support/**', '**/postgres/{database,entity-source}.ts'],
}).map((file) => path.join(root, file));
const { config } = ts.readConfigFile(path.join(root, 'tsconfig.base.json'), (file) => ts.sys.readFile(file));
const program = ts.createProgram(paths, ts.convertCompilerOptionsFromJson(config.compilerOptions, root).options);
export const checker = program.getTypeChecker();

const calls: Call[] = [];
for (const file of paths)
  ts.forEachChild(program.getSourceFile(file)!, function visit(node) {
    if (ts.isCallExpression(node) || ts.isNewExpression(node)) calls.push(node);
    ts.forEachChild(node, visit);
  });
// Grouped by name, because resolving the signature of every call would take as long as a full type check.
const callsByName = Map.groupBy(calls, ({ expression }) =>
  (ts.isPropertyAccessExpression(expression) ? expression.name : expression).getText(),
);
const source = new SourceValues(checker, (declaration) => {
  const name = ts.getNameOfDeclaration(ts.isConstructorDeclaration(declaration) ? declaration.parent : declaration);
  return (callsByName.get(name?.getText() ?? '') ?? []).filter((call) => calleeOf(call) === declaration);
});

/** Every call that sends SQL through `Database` or `Transaction`. An error stands for a variant that cannot be resolved. */
export const statements = ['query', 'queryLong', 'page', 'execute', 'observe']
  .flatMap((method) => callsByName.get(method) ?? [])
  .filter((call) => calleeOf(call)?.getSourceFile().fileName.endsWith('/postgres/database.ts'))
  .map((call) => ({
    place: placeOf(call),
    code: call.getText(),
    variants: () => source.variants(() => variantOf(call)),
  }));

function variantOf(call: Call): Variant {
  return {
    ...sqlOf(call.arguments![0]!, call.arguments![1]),
    row: rowOf(call),
    places: [call, ...source.callers].map(placeOf),
  };
}

function sqlOf(statement: ts.Node, values: ts.Node | undefined): Pick<Variant, 'text' | 'parameters'> {
  const node = source.follow(ts.isSpreadElement(statement) ? statement.expression : statement);
  if (isCallOf('bindPerson', node)) {
    // bindPerson casts each parameter according to its value, so it needs a sample of each.
    const samples = checker
      .getTypeAtLocation(source.follow(node.arguments[1]!))
      .getProperties()
      .map((property) => [property.name, checker.isArrayType(checker.getTypeOfSymbol(property)) ? [] : '']);
    const [text, bound] = bindPerson(source.valueOf(node.arguments[0]!), Object.fromEntries(samples));
    return { text, parameters: bound.map(() => undefined) };
  }
  if (ts.isObjectLiteralExpression(node)) {
    const property = (name: string): ts.Node | undefined => node.properties.find((one) => one.name?.getText() === name);
    return sqlOf(property('text')!, values ?? property('values'));
  }
  const text: string = source.valueOf(node).trim();
  // Postgres cannot describe a cursor that is not open, so the cursor's query stands in for it.
  const cursor = /^FETCH .* (\w+)$/.exec(text)?.[1];
  const query = cursor && new RegExp(`'DECLARE ${cursor} .*? FOR (.*)'`).exec(node.getSourceFile().text)?.[1];
  if (query) return { text: query, parameters: ['more'] };
  return { text, parameters: values ? parametersOf(values) : [] };
}

function parametersOf(values: ts.Node): Variant['parameters'] {
  const node = source.follow(values);
  if (isCallOf('columnsOf', node) && node.arguments.length > 1)
    return node.arguments.slice(1).map(() => checker.getStringType());
  if (!ts.isArrayLiteralExpression(node)) return ['more'];
  return node.elements.flatMap((one) =>
    ts.isSpreadElement(one) ? parametersOf(one.expression) : checker.getTypeAtLocation(one),
  );
}

/** The row type of a generic helper comes from its caller, which returns either the rows or an object such as `LeasedRows<Row>`. */
function rowOf(call: Call): ts.Type | undefined {
  const rows = [call, ...source.callers].values().map((one) => {
    const result = checker.getAwaitedType(checker.getTypeAtLocation(one)) as ts.TypeReference;
    return result.target && checker.getTypeArguments(result)[0];
  });
  const row = rows.find((type) => type && !type.isTypeParameter());
  if (!row) throw new Error('no caller names the row type');
  return row.getProperties().length > 0 ? row : undefined;
}

function calleeOf(call: Call): ts.Node | undefined {
  return checker.getResolvedSignature(call)?.declaration;
}

function isCallOf(name: string, node: ts.Node): node is ts.CallExpression {
  return ts.isCallExpression(node) && node.expression.getText() === name;
}

function placeOf(node: ts.Node): string {
  const file = node.getSourceFile();
  return `${path.relative(root, file.fileName)}:${file.getLineAndCharacterOfPosition(node.getStart()).line + 1}`;
}
