import { describe, expect, it } from '@jest/globals';
import ts from 'typescript';
import { files, type SourceFile } from './source.js';

// These habits make a file look shorter than it is. A file that passes its limit is split by its jobs instead.
const code = files('{apps,libs,tools,test}/**/*.{ts,tsx,mjs}').filter(
  (file) => !/(\.d|\.generated|-mutants)\.ts$/.test(file.path),
);

/** Each rule returns the lines that break it. It must find `broken`, and must not find `allowed`. */
const rules: Record<string, { broken: string; allowed: string; check: (file: SourceFile) => number[] }> = {
  'no object literal is spread into an object or an element': {
    broken: 'const one = { ...{ a, b }, c };',
    allowed: 'const one = { ...(isOn && { a }), ...{ en, de }[language] };',
    check: (file) =>
      linesWith(
        file,
        /\.\.\.\{/,
        (node) =>
          (ts.isSpreadAssignment(node) || ts.isJsxSpreadAttribute(node)) &&
          ts.isObjectLiteralExpression(node.expression),
      ),
  },
  'no variables are declared together through an array literal': {
    broken: 'const [a, b] = [x, y];',
    allowed: 'const [a, b] = [x, ...more]; [c, d] = [d, c];',
    check: (file) => linesWith(file, /\](?::[^=\n]+)? =\s+\[/, declaresThroughArray),
  },
  // The tag `@concerns` of a drill is a list that commands read, and cannot be wrapped.
  'no comment has a line of more than 140 characters (wrap it at 120)': {
    broken: `// ${'word '.repeat(30)}`,
    allowed: `const text = '${'word '.repeat(30)}';`,
    check: ({ text }) =>
      text
        .split('\n')
        .flatMap((line, index) =>
          line.length > 140 && /^\s*(\/\/|\/\*|\* (?!@concerns ))/.test(line) ? index + 1 : [],
        ),
  },
};

describe.each(Object.entries(rules))('%s', (_rule, { broken, allowed, check }) => {
  it('has no violation', () => {
    expect(code.flatMap((file) => check(file).map((line) => `${file.path}:${line}`))).toEqual([]);
  });

  it('finds only its example', () => {
    expect(check({ path: 'a.ts', text: `${allowed}\n${broken}` })).toEqual([2]);
  });
});

function declaresThroughArray(node: ts.Node): boolean {
  if (!ts.isVariableDeclaration(node) || !ts.isArrayBindingPattern(node.name) || !node.initializer) return false;
  const values = ts.isAsExpression(node.initializer) ? node.initializer.expression : node.initializer;
  return (
    ts.isArrayLiteralExpression(values) &&
    values.elements.length > 1 &&
    !values.elements.some(ts.isSpreadElement) &&
    !node.name.elements.some((one) => ts.isBindingElement(one) && one.dotDotDotToken)
  );
}

/** Parses only files that match `hint`, because parsing all of them takes seconds. */
function linesWith(file: SourceFile, hint: RegExp, matches: (node: ts.Node) => boolean): number[] {
  if (!hint.test(file.text)) return [];
  const tree = ts.createSourceFile(file.path, file.text, ts.ScriptTarget.Latest);
  const lines: number[] = [];
  const visit = (node: ts.Node): void => {
    if (matches(node)) lines.push(tree.getLineAndCharacterOfPosition(node.getStart(tree)).line + 1);
    ts.forEachChild(node, visit);
  };
  visit(tree);
  return lines;
}
