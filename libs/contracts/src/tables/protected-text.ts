/**
 * Spreadsheets take text that begins with one of these characters for a formula. In our exports, an apostrophe before
 * it prevents that. Text that begins with an apostrophe gets another one.
 */
const likeFormula = /^[-+=@'＝＋－＠]/;

export const protectText = (text: string): string => (likeFormula.test(text) ? `'${text}` : text);

export const isProtected = (cell: string): boolean => cell.startsWith("'") && likeFormula.test(cell.slice(1));
