/** The forms that are open, by order. Each one gets the buyer's press on "Pay", and calls `pay` when it has asked for what is missing. */
export const openForms = new Map<string, (pay: () => void) => void>();
