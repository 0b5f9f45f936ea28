import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from '@jest/globals';
import { document } from '../../apps/gateway/src/openapi/openapi-document.js';
import { chartFiles } from '../deploy/chart-schema.js';
import { addressCode } from '../support/generators/address-code.js';
import { codeOf } from '../support/generators/api-code.js';
import { files, root } from './source.js';

const code = await codeOf(document);
const generated = { ...code, ...addressCode(), ...chartFiles() };

it.each(Object.keys(generated))('the generated code is current in %s (npm run docs)', (name) => {
  if (process.env['WRITE_PAGES'] === 'true') writeFileSync(path.join(root, name), generated[name]!);
  expect(files(name).map((file) => file.text)).toEqual([generated[name]]);
});

describe('the code that is generated from the OpenAPI document', () => {
  it('changes with the document', async () => {
    const changed = structuredClone(document);
    changed.components.schemas['Code'] = { type: 'integer' };
    changed.paths['/v1/me']!['get']!['x-roles'] = ['buyer'];
    const same = Object.entries(await codeOf(changed)).filter(([name, text]) => text === code[name]);
    expect(same).toEqual([]);
  });
});
