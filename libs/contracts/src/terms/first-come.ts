/** Whether Redis decides every attempt on the spot, so that the sale never has a queue. */
export const isFirstCome = (sale: { firstCome?: boolean | null | undefined } | null | undefined): boolean =>
  sale?.firstCome === true;
