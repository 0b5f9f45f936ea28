export { Crowd, entryRequest, type CrowdSale } from './crowd.js';
export { LatencyRecorder, type Latency } from './latency-recorder.js';
export { LoadConnection } from './load-connection.js';
