/** How a request records a parcel, hand-over or redemption that Floodgate would refuse, because it has already happened. */
export interface Overrides {
  /** Lifts the refusal for a hold, and for a buyer's withdrawal. */
  despiteHold?: boolean | undefined;
  /** Lifts only the refusal for a buyer's withdrawal. */
  despiteWithdrawal?: boolean | undefined;
}

export const respectsWithdrawals = ({ despiteHold, despiteWithdrawal }: Overrides): boolean =>
  !despiteHold && !despiteWithdrawal;
