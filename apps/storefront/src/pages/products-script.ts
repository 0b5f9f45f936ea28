// What only a sale with several products needs.
export { Cart } from '../sale/several/cart.js';
export { SeveralProducts } from '../sale/several/several-products.js';
