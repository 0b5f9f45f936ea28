import type { JsonSchema, OpenApiDocument } from '../openapi-document.js';
import { coreFirst, coreOverview } from './core.js';
import { accountExamples } from './examples/account-examples.js';
import { buyingExamples } from './examples/buying-examples.js';
import type { Example, Examples } from './examples/example.js';
import { merchantExamples } from './examples/merchant-examples.js';
import { operatorExamples } from './examples/operator-examples.js';
import { orderExamples } from './examples/order-examples.js';
import { partnerExamples } from './examples/partner-examples.js';
import { raffleExamples } from './examples/raffle-examples.js';
import { saleExamples } from './examples/sale-examples.js';
import { shopExamples } from './examples/shop-examples.js';
import { parameterExamples, walkthrough } from './examples/story.js';
import { webhookExamples } from './examples/webhook-examples.js';
import { anchorOf, sectionOf, sections } from './sections.js';

export type Content = Record<string, { schema?: JsonSchema; examples?: Record<string, ShownExample> }>;
interface ShownExample {
  $ref?: string;
  summary?: string;
  value?: unknown;
}
interface ReferenceParameter {
  name: string;
  in: string;
  required?: boolean;
  schema: JsonSchema;
  example?: string | string[];
}
export interface ReferenceOperation {
  operationId: string;
  tags: string[];
  description?: string;
  'x-rights'?: string[];
  parameters?: (ReferenceParameter | { $ref: string })[];
  requestBody?: { content: Content };
  responses: Record<string, { content?: Content }>;
}
export interface ReferenceDocument extends Omit<OpenApiDocument, 'paths' | 'tags'> {
  tags: { name: string }[];
  paths: Record<string, Record<string, ReferenceOperation>>;
}

const downloadNote = 'To generate a client, use the [OpenAPI document](/openapi.json).';

/**
 * The copy of the OpenAPI document that /docs shows: the core first and the rest by task, with links and examples. The
 * original keeps its tags, because generated clients take their names from them. It is also what the request validator
 * loads, so examples stay out of it.
 */
export function referenceDocument(served: OpenApiDocument): ReferenceDocument {
  const copy = JSON.parse(JSON.stringify(served)) as ReferenceDocument;
  const examples: Examples = {
    ...accountExamples,
    ...saleExamples,
    ...buyingExamples,
    ...raffleExamples,
    ...orderExamples,
    ...shopExamples,
    ...webhookExamples,
    ...merchantExamples,
    ...partnerExamples,
    ...operatorExamples,
  };
  const operations = coreFirst(
    Object.entries(copy.paths).flatMap(([path, item]) =>
      Object.entries(item).map(([method, node]) => ({ operationId: node.operationId, path, method, node })),
    ),
  ).map((one) => ({ ...one, section: sectionOf(one) }));
  const urls = new Map(operations.map(({ operationId, section }) => [operationId, `${urlOf(section)}/${operationId}`]));
  const withLinks = (text: string): string =>
    text.replaceAll(/`(\w+)`/g, (span, id: string) => (urls.has(id) ? `[${span}](${urls.get(id)})` : span));

  // The page lists each section's operations in the order of `paths`.
  copy.paths = {};
  for (const { path, method, node, section } of operations) {
    (copy.paths[path] ??= {})[method] = node;
    node.tags = [section];
    if (node.description) node.description = withLinks(node.description);
    const own = examples[node.operationId as keyof Examples];
    if (own) addExamples(node, own, copy);
  }
  const opening = [
    coreOverview,
    downloadNote,
    copy.info.description,
    ...(urls.has('loginDeveloper') ? [walkthrough] : []),
  ];
  copy.info.description = withLinks(opening.join('\n\n'));
  copy.tags = sections.filter((name) => operations.some(({ section }) => section === name)).map((name) => ({ name }));
  return copy;
}

const urlOf = (section: string): string => `#tag/${anchorOf(section)}`;

function addExamples(node: ReferenceOperation, own: Example, { components }: ReferenceDocument): void {
  show(node.requestBody?.content, own, 'request');
  for (const [status, { content }] of Object.entries(node.responses))
    if (status.startsWith('2')) show(content, own, 'response');

  node.parameters = (node.parameters ?? []).map((reference) => {
    if (!('$ref' in reference)) return reference;
    const name = reference.$ref.split('/').at(-1)!;
    const example = own.parameters?.[name] ?? parameterExamples[name];
    return example === undefined ? reference : { ...(components['parameters']![name] as ReferenceParameter), example };
  });
}

/** Examples are written for the first media type, which is the one that the page selects. */
function show(content: Content | undefined, example: Example, part: 'request' | 'response'): void {
  const [media] = Object.values(content ?? {});
  const { title = 'Example', [part]: value } = example;
  if (media && value !== undefined) media.examples = { [title]: { summary: title, value } };
}
