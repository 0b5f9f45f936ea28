import type { OperationName } from '@floodgate/contracts/api';

/** One call of an operation, as /docs shows it. */
export interface Example {
  /** Says what the example is, if that isn't obvious. */
  title?: string;
  /** By the parameter's name in `components`, where the story's `parameterExamples` don't fit. */
  parameters?: Record<string, string | string[]>;
  request?: unknown;
  response?: unknown;
}

export type Examples = Partial<Record<OperationName, Example>>;
