import type { PreflightView } from '@floodgate/contracts';

/** One line for each warning of a response. */
export const warningLines = (warnings: readonly string[] = []): string[] => warnings.map((one) => `warning: ${one}`);

export const checkWarnings = ({ rows }: PreflightView): string[] =>
  warningLines(rows.flatMap(({ check, warning }) => (warning === undefined ? [] : [`${check}: ${warning}`])));
