export * from './alipay-fixture.js';
export * from './fake-provider.js';
export * from './fake-stripe.js';
export * from './provider-contract.js';
