/** The exit codes of commands. They never change, because scripts rely on them. */
export const exitCodes = {
  done: { code: 0, meaning: 'success, or the check passed' },
  refused: { code: 1, meaning: 'the request was rejected and nothing changed, or the check failed' },
  usage: { code: 2, meaning: 'invalid arguments, URL or token; nothing was sent' },
  unknown: {
    code: 3,
    meaning: 'unknown result: connection failure, timeout, server error or inconclusive check',
  },
  interrupted: { code: 130, meaning: 'interrupted by Ctrl-C or a signal' },
} as const satisfies Record<string, { code: number; meaning: string }>;

export type Ending = keyof typeof exitCodes;
