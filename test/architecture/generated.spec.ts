import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from '@jest/globals';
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
