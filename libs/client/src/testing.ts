export type { SaleControls } from './test-kit/controls.js';
export { stateFixtures, type StateFixtures } from './test-kit/fixtures.js';
export type { ScriptedCode } from './test-kit/reply.js';
export type { ScriptedRequest } from './test-kit/routes.js';
export type { SaleOverrides } from './test-kit/sample-sale.js';
export {
  createScriptedGateway,
  type ScriptedGateway,
  type ScriptedGatewayOptions,
} from './test-kit/scripted-gateway.js';
