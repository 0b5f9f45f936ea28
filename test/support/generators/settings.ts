import { isSecret } from '@floodgate/platform';
import ts from 'typescript';
import { z } from 'zod';
import { appNames, schemas, type AppName } from '../../deploy/environment.js';
import { files, type SourceFile } from '../../architecture/source.js';

/** An environment variable of one service. All texts are Markdown. */
export interface Setting {
  readonly app: AppName;
  readonly name: string;
  readonly isSecret: boolean;
  readonly isRequired: boolean;
  /** Empty if the setting has no default. */
  readonly default: string;
  /** The allowed words, or the range of a number. Empty for other settings. */
  readonly values: string;
  /** The doc comment in the schema. Empty if there is none. */
  readonly meaning: string;
}

interface Comment {
  readonly meaning: string;
  readonly default: string | undefined;
}

/** Every setting of every service, in the order of the schemas. */
export function readSettings(): Setting[] {
  const shared = files('libs/*/src/**/{*config,migrate-only}.ts').flatMap(commentsIn);
  return appNames.flatMap((app) => {
    const comments = new Map([...shared, ...files(`apps/${app}/src/**/*config.ts`).flatMap(commentsIn)]);
    const shape: Record<string, z.ZodType> = schemas[app].shape ?? schemas[app].in.shape;
    return Object.entries(shape).map(([name, schema]): Setting => {
      const unset = schema.safeParse(undefined);
      return {
        app,
        name,
        isSecret: isSecret(name),
        isRequired: !unset.success,
        default: comments.get(name)?.default ?? defaultText(name, unset.data),
        values: valuesOf(schema),
        meaning: comments.get(name)?.meaning ?? '',
      };
    });
  });
}

/** The doc comments of the properties whose names are in capitals. */
function commentsIn(file: SourceFile): [name: string, comment: Comment][] {
  const found: [string, Comment][] = [];
  const textOf = ({ comment }: ts.JSDoc | ts.JSDocTag): string =>
    (ts.getTextOfJSDocComment(comment) ?? '').replaceAll(/\s+/g, ' ').trim();
  const visit = (node: ts.Node): void => {
    if (ts.isPropertyAssignment(node) && /^[A-Z][A-Z\d_]+$/.test(node.name.getText())) {
      const doc = ts.getJSDocCommentsAndTags(node).find(ts.isJSDoc);
      const tag = doc?.tags?.find(({ tagName }) => tagName.text === 'default');
      if (doc) found.push([node.name.getText(), { meaning: textOf(doc), default: tag && textOf(tag) }]);
    }
    ts.forEachChild(node, visit);
  };
  visit(ts.createSourceFile(file.path, file.text, ts.ScriptTarget.Latest, true));
  return found;
}

function defaultText(name: string, value: unknown): string {
  if (value === undefined || (Array.isArray(value) && value.length === 0)) return '';
  if (typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean')
    return `\`${String(value)}\``;
  throw new Error(`the comment of ${name} needs a @default, because its default is no single value`);
}

function valuesOf(schema: z.core.$ZodType): string {
  const words = (all: Iterable<unknown>): string => [...all].map((one) => `\`${String(one)}\``).join(', ');
  if (schema instanceof z.ZodOptional || schema instanceof z.ZodDefault) return valuesOf(schema.def.innerType);
  if (schema instanceof z.ZodEnum) return words(schema.options);
  if (schema instanceof z.ZodLiteral) return words(schema.values);
  if (!(schema instanceof z.ZodNumber)) return '';
  const { minValue: min, maxValue: max } = schema;
  return max === null || max >= Number.MAX_SAFE_INTEGER ? `${min} or more` : `${min} to ${max}`;
}
