// Not in source.ts, which many tests import: loading the compiler takes longer than most of them.
import ts from 'typescript';
import { once } from './source.js';

export interface FunctionShape {
  path: string;
  line: number;
  lines: number;
  name: string;
}

/** Every function with its length in lines. */
export const functions = once((file): FunctionShape[] => {
  const tree = ts.createSourceFile(file.path, file.text, ts.ScriptTarget.Latest, true);
  const found: FunctionShape[] = [];
  const visit = (node: ts.Node): void => {
    if (ts.isFunctionLike(node) && 'body' in node && node.body) {
      const first = tree.getLineAndCharacterOfPosition(node.getStart(tree)).line;
      const last = tree.getLineAndCharacterOfPosition(node.end).line;
      const name = node.name?.getText(tree) ?? (ts.isConstructorDeclaration(node) ? 'constructor' : 'anonymous');
      found.push({ path: file.path, line: first + 1, lines: last - first + 1, name });
    }
    ts.forEachChild(node, visit);
  };
  visit(tree);
  return found;
});
