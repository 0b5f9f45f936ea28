/** The helpers that cause faults from outside a process, without those for tests inside it. */
export * from './passages.js';
export * from './tcp-proxy.js';
