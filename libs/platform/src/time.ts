/** RFC 3339 in UTC with milliseconds, as the public contract writes every time. */
export const isoTime = (ms: number): string => new Date(ms).toISOString();

/** Epoch milliseconds of a time that the gateway has validated. Null if the call has none. */
export const parseTime = (text: string | undefined): number | null => (text === undefined ? null : Date.parse(text));
