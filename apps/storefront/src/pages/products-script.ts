// What only a sale with several products needs. It is one script for the same reason as second-script.ts.
export { Cart } from '../sale/several/cart.js';
export { SeveralProducts } from '../sale/several/several-products.js';
