/** How to treat the columns of a list that have no field. */
export interface OtherColumns extends StatusWords {
  /** Headings of columns that change nothing, such as `Weight`. */
  harmless: RegExp;
  /** Whether the reader of this kind of list takes a column into account, or asks its own question. */
  isUnderstood?: (column: { head: string; samples: readonly string[] }) => boolean;
  /** Any column can change a price or units. In other lists, a column can only say which rows count. */
  asksAboutAll?: true;
  /** Whether a title or a note beside the rows may change what they mean. */
  isTerm?: (note: string) => boolean;
  /** Headings of columns that may matter, but never say which rows count. */
  neverFilters?: RegExp;
  /** Headings of columns that change other ones. They still matter after the merchant has chosen another column for a field. */
  changesOthers?: RegExp;
}

/** The words with which a kind of list says whether a row counts. */
export interface StatusWords {
  /** Whole values, such as `active`. */
  kept: RegExp;
  /** Words in values, such as `draft`. */
  dropped: RegExp;
  /** Headings below which "yes" means that the row counts, such as `Published`. */
  keepsIf?: RegExp;
  /** Headings below which "yes", a count or a date means that it does not, such as `Redeemed`. */
  dropsIf?: RegExp;
  /** Whether a later step leaves out the rows with this value. */
  isHandled?: (head: string, text: string) => boolean;
}
