import { describe, expect, it } from '@jest/globals';
import type { OpenApiDocument } from './openapi-document.js';
import { joinDocument } from './openapi-files.js';

const root = `
components: {}
x-features: [a.yaml, b.yaml]
x-common-headers: { id: {} }
x-common-responses: { always: { 500: {} }, withInput: { 400: {} }, withRoles: { 401: {} }, withBody: { 413: {} } }`;
const shared = 'components: { parameters: { Id: { in: path }, Tag: { in: header } } }';

function joined(operation: string, more = ''): unknown {
  const a = `{ tags: [{ name: A }], paths: { /a: { get: { operationId: a, ${operation} } } }, ${more} }`;
  const texts: Record<string, string> = { 'openapi.yaml': root, 'features/a.yaml': a, 'features/b.yaml': shared };
  return (joinDocument((name) => texts[name]!) as OpenApiDocument).paths['/a']!['get'];
}
const taking = (ref: string): string => `x-roles: [], parameters: [{ $ref: '${ref}' }], responses: {}`;

describe('the files of the OpenAPI document', () => {
  it.each([
    ['x-roles: []', { 500: {} }],
    ['x-roles: [buyer]', { 401: {}, 500: {} }],
    ['x-roles: [], requestBody: {}', { 400: {}, 413: {}, 500: {} }],
    ['x-roles: [], requestBody: {}, x-without: [413, 500]', { 400: {} }],
    ["x-roles: [], parameters: [{ $ref: 'b.yaml#/components/parameters/Id' }]", { 400: {}, 500: {} }],
    ["x-roles: [], parameters: [{ $ref: 'b.yaml#/components/parameters/Tag' }]", { 500: {} }],
  ])('add the common responses to an operation with %s', (operation, responses) => {
    expect(joined(`${operation}, responses: {}`)).toHaveProperty('responses', responses);
  });

  it("add the common headers and the file's tags, and prefer the operation's own response", () => {
    expect(joined('x-roles: [], responses: { 204: { x-without: [id] }, 500: { description: Own } }')).toEqual({
      operationId: 'a',
      tags: ['A'],
      'x-roles': [],
      responses: { 204: {}, 500: { description: 'Own', headers: { id: {} } } },
    });
  });

  it('refer to each other by the right file, which the joined document does not name', () => {
    const ref = '#/components/parameters/Id';
    expect(joined(taking(`b.yaml${ref}`))).toHaveProperty('parameters', [{ $ref: ref }]);
    expect(() => joined(taking(ref))).toThrow('refers to /components/parameters/Id, which is not in a.yaml');
  });

  it('declare each name once', () => {
    expect(() => joined('x-roles: [], responses: {}', shared)).toThrow('a.yaml and b.yaml both declare');
  });
});
