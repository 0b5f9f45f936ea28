import { describe, expect, it } from '@jest/globals';
import { document, operations } from '../openapi-document.js';
import { compileSchema } from '../request-validator.js';
import { servedDocument } from '../served-document.js';
import { core } from './core.js';
import {
  referenceDocument,
  type Content,
  type ReferenceDocument,
  type ReferenceOperation,
} from './reference-document.js';
import { sections } from './sections.js';

const served = servedDocument(new Set(operations.keys()));
const original = JSON.stringify(served);
const reference = referenceDocument(served);
const nodesOf = ({ paths }: Pick<ReferenceDocument, 'paths'>) =>
  Object.values(paths).flatMap((item) => Object.values(item));
const nodes = nodesOf(reference);
const resolved = <T extends object>(node: T | { $ref?: string }): T => {
  if (!('$ref' in node) || node.$ref === undefined) return node as T;
  const [kind = '', name = ''] = node.$ref.split('/').slice(2);
  return document.components[kind]![name] as T;
};
const parametersOf = (node: ReferenceOperation) =>
  (node.parameters ?? []).map((one) => resolved<Exclude<typeof one, { $ref: string }>>(one));
const bodiesOf = ({ requestBody, responses }: ReferenceOperation): [string, Content | undefined][] => [
  ['request', requestBody?.content],
  ...Object.entries(responses).map(([status, one]): [string, Content | undefined] => [
    status,
    resolved<typeof one>(one).content,
  ]),
];
const idsIn = (section: string) => nodes.filter(({ tags }) => tags[0] === section).map((one) => one.operationId);

describe('the reference at /docs', () => {
  it('groups operations by task, and leaves the original unchanged', () => {
    expect(reference.tags.map(({ name }) => name)).toEqual(sections);
    expect(idsIn('The queue')).toContain('explainPlace');
    expect(JSON.stringify(served)).toBe(original);
  });

  it('opens with the core, in the order of use', () => {
    expect(reference.tags.slice(0, 2).flatMap(({ name }) => idsIn(name))).toEqual([...core.keys()]);
    const linked = [...reference.info.description.matchAll(/\[`(\w+)`\]/g)].map(([, id]) => id);
    expect(linked.slice(0, core.size)).toEqual([...core.keys()]);
  });

  it('shows every operation once', () => {
    expect(nodes.map(({ operationId }) => operationId).toSorted()).toEqual([...operations.keys()].toSorted());
  });

  it('links every call that its opening names', () => {
    const { description } = reference.info;
    expect(description).toContain('[`putQueueEntry`](#tag/core-your-front-end/putQueueEntry)');
    const unlinked = [...description.matchAll(/`(\w+)`(?!\])/g)].map(([, name]) => name!);
    expect(unlinked.filter((name) => operations.has(name))).toEqual([]);
  });

  it('offers the walkthrough only where the development login is served', () => {
    const withoutLogin = servedDocument(new Set([...operations.keys()].filter((id) => id !== 'loginDeveloper')));
    expect(reference.info.description).toContain('## Try the examples');
    expect(referenceDocument(withoutLogin).info.description).not.toContain('## Try the examples');
  });

  it('has one example of every request body, with its required parameters', () => {
    const incomplete = nodes
      .filter(({ requestBody }) => requestBody)
      .filter(
        (node) =>
          Object.keys(Object.values(node.requestBody!.content)[0]!.examples ?? {}).length !== 1 ||
          parametersOf(node).some(({ required, example }) => required && example === undefined),
      );
    expect(incomplete.map(({ operationId }) => operationId)).toEqual([]);
  });

  it("names no gateway's host, and other hosts only under the reserved domain .example", () => {
    const hosts = [...JSON.stringify(reference).matchAll(/https?:\/\/([\w.:-]+)/g)].map(([, host]) => host!);
    expect(hosts).toContain('northside.example');
    expect(hosts.filter((host) => !host.endsWith('.example'))).toEqual([]);
    expect(JSON.stringify(reference)).not.toMatch(/\.example\/v1\//);
  });

  it('has examples of the responses too for the core, for buyers and for shops', () => {
    const forBuyers = new Set(
      nodesOf(JSON.parse(original))
        .filter(({ tags }) => tags.includes('Buyer'))
        .map(({ operationId }) => operationId),
    );
    const isForShops = ({ tags, 'x-rights': rights = [] }: ReferenceOperation) =>
      tags.includes('Events, webhooks and keys') ||
      rights.some((right) => !['manage-sales', 'publish-sales', 'read-figures'].includes(right));
    const covered = nodes.filter(
      (node) => core.has(node.operationId) || forBuyers.has(node.operationId) || isForShops(node),
    );
    expect(covered.map(({ operationId }) => operationId)).toEqual(expect.arrayContaining(['getOrder', 'reportMoney']));

    const missing = covered.flatMap((node) =>
      [
        ...parametersOf(node)
          .filter(({ required, example }) => required && example === undefined)
          .map(({ name }) => name),
        ...bodiesOf(node)
          .filter(([part, content]) => /^(request|2)/.test(part) && content && !Object.values(content)[0]!.examples)
          .map(([part]) => part),
      ].map((part) => `${node.operationId} ${part}`),
    );
    expect(missing).toEqual([]);
  });

  it('has only examples that match their schemas', () => {
    const cases = nodes.flatMap((node) =>
      [
        ...parametersOf(node).map(({ name, schema, example }) => ({ part: name, schema, value: example })),
        ...bodiesOf(node).flatMap(([part, content = {}]) =>
          Object.values(content).flatMap(({ schema = {}, examples = {} }) =>
            Object.values(examples).map((one) => ({ part, schema, value: resolved<typeof one>(one).value })),
          ),
        ),
      ].map((one) => ({ ...one, part: `${node.operationId} ${one.part}` })),
    );
    const errors = cases
      .filter(({ value }) => value !== undefined)
      // Some keywords write a normalised value back, so each value needs a parent.
      .flatMap(({ part, schema, value }) =>
        compileSchema({ properties: { value: schema } })({ value }).map((error) => ({ part, ...error })),
      );
    expect(errors).toEqual([]);
  });
});
