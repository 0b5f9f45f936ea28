/** True in a page or a web worker. False on a server and in React Native, although these may define `window` or `location`. */
export const isBrowser = (): boolean => typeof document !== 'undefined' || 'importScripts' in globalThis;

/** Whether CORS applies to requests to this URL. */
export const isOtherOrigin = (url: string): boolean =>
  isBrowser() && typeof location !== 'undefined' && new URL(url, location.href).origin !== location.origin;
