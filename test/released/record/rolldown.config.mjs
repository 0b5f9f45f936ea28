import path from 'node:path';

const root = path.join(import.meta.dirname, '../../..');
const bundled = /^(@floodgate\/|@oxc-project\/runtime|\0)/;

/** The tests hide their import of the fake Stripe from the compiler, which would also keep it out of the bundle. */
const fakeStripe = {
  name: 'fake-stripe',
  transform: (code, id) =>
    id.endsWith('/payments/fake-stripe.ts') ? code.replace('await load(', 'await import(') : null,
};

/** The program that records a release, into dist/released. */
export default {
  input: path.join(import.meta.dirname, 'record.ts'),
  platform: 'node',
  tsconfig: path.join(root, 'tsconfig.base.json'),
  resolve: { conditionNames: ['@floodgate/source', 'node', 'import', 'default'] },
  external: (id) => !id.startsWith('.') && !path.isAbsolute(id) && !bundled.test(id),
  plugins: [fakeStripe],
  output: { dir: path.join(root, 'dist/released'), format: 'esm', entryFileNames: 'record.js' },
};
