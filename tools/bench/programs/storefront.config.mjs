import path from 'node:path';

const checkout = process.env.CHECKOUT;
if (!checkout) throw new Error('set CHECKOUT to the folder of a version of Floodgate');
const from = (file) => JSON.stringify(path.join(checkout, file));

const entry = {
  name: 'entry',
  resolveId: (id) => (id === 'storefront' ? '\0storefront' : null),
  load: (id) =>
    id === '\0storefront'
      ? `export { createClient, openSale } from ${from('libs/client/src/index.ts')};
         export * from ${from('apps/storefront/src/sale/choice.ts')};`
      : null,
};

/** Bundles the code that decides about the requests of a checkout's storefront. */
export default {
  input: 'storefront',
  platform: 'node',
  resolve: { conditionNames: ['@floodgate/source', 'import', 'default'] },
  treeshake: { moduleSideEffects: false },
  plugins: [entry],
  output: { file: process.env.BUNDLE_FILE, format: 'cjs', codeSplitting: false },
};
