export { Crowd, type CrowdResult } from './crowd.js';
export { LatencyRecorder, type Latency } from './latency-recorder.js';
export { heldMsOf, LoadConnection } from './load-connection.js';
