export { backOffDelay } from '../back-off.js';
export { mapAtOnce } from '../concurrency/at-once.js';
export { Semaphore } from '../concurrency/semaphore.js';
export { Crowd, entryRequest, type CrowdSale } from './crowd.js';
export { LatencyRecorder, type Latency } from './latency-recorder.js';
export { LoadConnection } from './load-connection.js';
export {
  bodyOf,
  isFailure,
  retrying,
  VirtualBuyer,
  type BuyerProfile,
  type BuyerRequest,
  type BuyerResponse,
  type Transport,
} from './virtual-buyer.js';
