import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { Ajv, type ValidateFunction } from 'ajv';
import { root, type Manifest } from './manifests.js';

/** The resources of one operator: the schemas of its CustomResourceDefinitions, without descriptions, and closed against unknown fields. */
interface Operator {
  operator: string;
  version: string;
  license: string;
  source: string;
  /** By API version and kind: `keda.sh/v1alpha1 ScaledObject`. */
  kinds: Record<string, object>;
}

const folder = path.join(root, 'test/deploy/schemas');
export const operators = readdirSync(folder).map(
  (name) => JSON.parse(readFileSync(path.join(folder, name), 'utf8')) as Operator,
);
const schemas = Object.assign({}, ...operators.map(({ kinds }) => kinds)) as Operator['kinds'];
const ajv = new Ajv({ strict: false, allErrors: true });
const checks = new Map<string, ValidateFunction>();

/** The schema of an operator's resource; undefined if it belongs to none of them. */
export const schemaOf = ({ apiVersion, kind }: Manifest): object | undefined => schemas[`${apiVersion} ${kind}`];

/** @returns what the named version of the operator would refuse */
export function operatorErrors(manifest: Manifest): string[] {
  const schema = schemaOf(manifest);
  if (!schema) return [];
  const key = `${manifest.apiVersion} ${manifest.kind}`;
  const check = checks.get(key) ?? ajv.compile(schema);
  checks.set(key, check);
  if (check(manifest)) return [];
  return check.errors!.map(
    ({ instancePath, message, params }) => `${instancePath || '/'} ${message} ${JSON.stringify(params)}`,
  );
}
