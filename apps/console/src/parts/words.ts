export { counted } from '@floodgate/contracts/counted';
