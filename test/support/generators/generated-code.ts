import { document } from '../../../apps/gateway/src/openapi/openapi-document.js';
import { chartFiles } from '../../deploy/chart-schema.js';
import { addressCode } from './address-code.js';
import { codeOf } from './api-code.js';
import { proxyFiles } from './proxy-budgets.js';
import { reasonsSchema } from './reasons-page.js';

/** The source files that `npm run docs` writes, by their paths. */
export const generatedCode: Record<string, string> = {
  'apps/gateway/src/openapi/features/reasons.yaml': reasonsSchema(),
  ...(await codeOf(document)),
  ...addressCode(),
  ...chartFiles(),
  ...proxyFiles(),
};
