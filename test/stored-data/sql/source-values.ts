import { compileFunction } from 'node:vm';
import ts from 'typescript';

export type Call = ts.CallExpression | ts.NewExpression;

/** Evaluated code gets only these globals and no packages, so it cannot do any I/O. */
const globals: Record<string, unknown> = { Array, JSON, Map, Math, Number, Object, Set, String, undefined };

/** Interrupts an evaluation that can continue in several ways. */
class Fork extends Error {
  constructor(
    readonly key: unknown,
    readonly options: readonly unknown[],
  ) {
    super();
  }
}

export const membersOf = (type: ts.Type): ts.Type[] => (type.isUnion() ? type.types : [type]);

/**
 * Computes the values that an expression can have, without starting its service. Constants and functions are evaluated.
 * A parameter has one variant per caller, a loop variable one per element, and a run-time condition one per branch.
 */
export class SourceValues {
  private choices = new Map<unknown, unknown>();
  private readonly compiled = new Map<ts.Node, Function>();

  constructor(
    private readonly checker: ts.TypeChecker,
    private readonly callersOf: (declaration: ts.SignatureDeclaration) => Call[],
  ) {}

  /** Calls `read` once for each combination of the choices that it encounters. */
  variants<T>(read: () => T, choices = new Map<unknown, unknown>()): (T | Error)[] {
    this.choices = choices;
    try {
      return [read()];
    } catch (error) {
      if (!(error instanceof Fork)) return [new Error((error as Error).message)];
      return error.options.flatMap((option) => this.variants(read, new Map(choices).set(error.key, option)));
    }
  }

  /** The calls that have supplied arguments to the current variant. */
  get callers(): Call[] {
    return [...this.choices].flatMap(([key, call]) => (ts.isFunctionLike(key as ts.Node) ? [call as Call] : []));
  }

  /** Follows names and conditions to the expression that defines a value. */
  follow(node: ts.Node): ts.Node {
    if (ts.isParenthesizedExpression(node) || ts.isAsExpression(node) || ts.isSatisfiesExpression(node))
      return this.follow(node.expression);
    if (ts.isConditionalExpression(node)) {
      const holds = this.valueOf(node.condition, [true, false]);
      return this.follow(holds ? node.whenTrue : node.whenFalse);
    }
    if (ts.isShorthandPropertyAssignment(node)) return this.follow(node.name);
    if (ts.isIdentifier(node) && !(node.text in globals)) return this.follow(this.declarationOf(node.text, node));
    if (ts.isPropertyAccessExpression(node) && node.expression.kind === ts.SyntaxKind.ThisKeyword)
      return this.follow(this.checker.getSymbolAtLocation(node)!.valueDeclaration!);
    if (ts.isParameter(node) && !node.dotDotDotToken) {
      const caller = this.choose(node.parent, this.callersOf(node.parent));
      const argument = caller.arguments?.[node.parent.parameters.indexOf(node)] ?? node.initializer;
      return argument ? this.follow(argument) : node;
    }
    return isConstant(node) && node.initializer ? this.follow(node.initializer) : node;
  }

  /** @param standIns replace a value that is known only at run time; by default, the literals of its type */
  valueOf(node: ts.Node, standIns?: unknown[]): any {
    try {
      return this.evaluate(this.follow(node));
    } catch (error) {
      if (error instanceof Fork) throw error;
      standIns ??= membersOf(this.checker.getTypeAtLocation(node)).map((type) => {
        if (type.isLiteral()) return type.value;
        if (type.flags & ts.TypeFlags.BooleanLiteral) return this.checker.typeToString(type) === 'true';
        throw error;
      });
      return this.choose(node.getText(), standIns);
    }
  }

  private evaluate(node: ts.Node): unknown {
    if (ts.isStringLiteralLike(node)) return node.text;
    if (ts.isTemplateExpression(node))
      return node.templateSpans.reduce((text, { expression, literal }) => {
        const isNumber = this.checker.getTypeAtLocation(expression).flags & ts.TypeFlags.Number;
        return text + this.valueOf(expression, isNumber ? [1] : undefined) + literal.text;
      }, node.head.text);
    if (ts.isPropertyAccessExpression(node)) return this.valueOf(node.expression)[node.name.text];
    if (ts.isBindingElement(node)) {
      const whole = this.valueOf(node.parent.parent);
      if (ts.isArrayBindingPattern(node.parent)) return whole[node.parent.elements.indexOf(node)];
      return whole[(node.propertyName ?? node.name).getText()] ?? (node.initializer && this.valueOf(node.initializer));
    }
    if (ts.isVariableDeclaration(node) && ts.isForOfStatement(node.parent.parent))
      return this.choose(node, [...this.valueOf(node.parent.parent.expression)]);
    if (ts.isObjectLiteralExpression(node) && node.properties.every(({ name }) => name && ts.isIdentifier(name))) {
      // Lazy, because SQL often shares an object with run-time values.
      const getters = node.properties.map((one) => [
        one.name!.getText(),
        { enumerable: true, get: () => this.valueOf(one) },
      ]);
      return Object.defineProperties({}, Object.fromEntries(getters));
    }
    if (ts.isParameter(node) && node.questionToken) return undefined;
    if ((ts.isExpression(node) || ts.isFunctionDeclaration(node)) && !/\b(async|await|declare)\b/.test(node.getText()))
      return this.run(node);
    throw new Error(`"${node.getText().split('\n')[0]}" is known only at run time`);
  }

  /** Runs an expression as JavaScript, and resolves its free names and `this` on demand. */
  private run(node: ts.Node): unknown {
    if (!this.compiled.has(node)) {
      const code = ts.transpile(`return (${node.getText().replace(/^export /, '')})`, {
        target: ts.ScriptTarget.ESNext,
      });
      this.compiled.set(node, compileFunction(`with (scope) { ${code} }`, ['scope']));
    }
    const lazily = (get: (name: string) => unknown): object =>
      new Proxy({}, { has: () => true, get: (_, name) => (typeof name === 'string' ? get(name) : undefined) });
    const owner = (): ts.Type => this.checker.getTypeAtLocation(ts.findAncestor(node, ts.isClassDeclaration)!);
    return this.compiled.get(node)!.call(
      lazily((name) => this.valueOf(owner().getProperty(name)!.valueDeclaration!)),
      lazily((name) => (name in globals ? globals[name] : this.valueOf(this.declarationOf(name, node)))),
    );
  }

  private declarationOf(name: string, at: ts.Node): ts.Node {
    const symbol = this.checker.resolveName(name, at, ts.SymbolFlags.Value | ts.SymbolFlags.Alias, true);
    const target = symbol && symbol.flags & ts.SymbolFlags.Alias ? this.checker.getAliasedSymbol(symbol) : symbol;
    if (!target?.valueDeclaration) throw new Error(`"${name}" is known only at run time`);
    return target.valueDeclaration;
  }

  private choose<T>(key: unknown, options: readonly T[]): T {
    if (options.length === 0) throw new Error('a parameter has no direct caller, or a loop has no element');
    if (!this.choices.has(key)) throw new Fork(key, options);
    return this.choices.get(key) as T;
  }
}

/** A collection that grows later is not a constant: its initializer would give an incomplete statement. */
function isConstant(node: ts.Node): node is ts.HasExpressionInitializer {
  if (ts.isPropertyDeclaration(node)) return (ts.getCombinedModifierFlags(node) & ts.ModifierFlags.Readonly) !== 0;
  if (!ts.isVariableDeclaration(node)) return ts.isPropertyAssignment(node);
  const scope = node.parent.parent.parent.getText();
  const grows = ['push', 'add', 'set'].some((method) => scope.includes(` ${node.name.getText()}.${method}(`));
  return (node.parent.flags & ts.NodeFlags.Const) !== 0 && !grows;
}
