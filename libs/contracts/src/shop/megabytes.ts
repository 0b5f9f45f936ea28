export const megabyte = 1_024 * 1_024;

/** Such as `0.25 MB`. Rounds up, so that no picture seems to be empty. */
export const megabytesText = (bytes: number): string => `${Math.ceil((bytes * 100) / megabyte) / 100} MB`;
