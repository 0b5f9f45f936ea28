/** The build replaces this name with the version in the root's package.json. */
declare const FLOODGATE_VERSION: string | undefined;

/** The version of Floodgate, such as `1.2.3`. It is `unbuilt` in tests that run the source. */
export const floodgateVersion: string = typeof FLOODGATE_VERSION === 'string' ? FLOODGATE_VERSION : 'unbuilt';
