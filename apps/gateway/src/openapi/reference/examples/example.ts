import type { OperationName } from '@floodgate/contracts/api';

/** One call of an operation, as /docs shows it. */
export interface Example {
  /** Tells several examples of one operation apart. */
  title?: string;
  /** By the parameter's name in `components`, where the story's `parameterExamples` don't fit. */
  parameters?: Record<string, string | string[]>;
  request?: unknown;
  response?: unknown;
}

export type Examples = Partial<Record<OperationName, Example | Example[]>>;
