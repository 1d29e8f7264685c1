// The comparison of a month's payment orders with the payouts on the chain.

type Paid = { claim?: string; decision?: number; amount_fen?: number };
type Difference = { key: string; claim: string; listed?: number; onChain?: number };

export const sumOf = (rows: Paid[]) => rows.reduce((sum, row) => sum + (row.amount_fen ?? 0), 0);

/** The chain also settles decisions that pay nothing. They have no order. */
export function differences(orders: Paid[], payouts: Paid[]): Difference[] {
  const rows = new Map<string, Difference>();
  const add = (side: 'listed' | 'onChain', { claim = '', decision, amount_fen }: Paid) => {
    const key = `${claim}.${decision}`;
    if (amount_fen !== 0) rows.set(key, { key, claim, ...rows.get(key), [side]: amount_fen });
  };
  for (const order of orders) add('listed', order);
  for (const payout of payouts) add('onChain', payout);
  return [...rows.values()].filter((row) => row.listed === undefined || row.listed !== row.onChain);
}

/** "2027-01" for "2026-12" and 1. */
export function monthAfter(month: string, months: number): string {
  const date = new Date(`${month}-01T00:00:00Z`);
  date.setUTCMonth(date.getUTCMonth() + months);
  return date.toISOString().slice(0, 7);
}
