import { moneyText } from '@floodgate/contracts';
import escapeHtml from 'escape-html';
import type { Payment } from '../database/payment.store.js';

const buttons = `<form method="post">
<button name="outcome" value="capture" class="pay">Pay</button>
<button name="outcome" value="decline">Decline</button>
</form>`;

const style = `<style>
:root { color-scheme: light dark; font: 1rem/1.5 system-ui, sans-serif; }
body { max-width: 26rem; margin: 12vh auto; padding: 0 1rem; overflow-wrap: anywhere; }
h1 + p strong { display: block; font-size: 2rem; }
button { min-height: 44px; padding: 0 1.4rem; border: 1px solid; border-radius: 10px; background: none; font: inherit; }
.pay { border-color: #17683c; background: #17683c; color: #fff; }
</style>`;

/**
 * The page on which a buyer pays: it has the amount and two buttons, or the state of a decided payment. It needs no JavaScript.
 * `isTooLate`: the buyer has just tried to pay, but it was too late.
 */
export function checkoutPage(payment: Payment, isTooLate = false): string {
  const undecided = payment.state === 'open' && payment.outcome === null;
  const status = payment.state === 'open' ? 'in progress' : payment.state;
  const back = payment.returnUrl ? `<p><a href="${escapeHtml(payment.returnUrl)}">Back to the shop</a></p>` : '';
  const late = isTooLate ? "<p>The time to pay ran out. You haven't been charged.</p>" : '';
  return page(`<p>Order ${escapeHtml(payment.orderId)}: <strong>${escapeHtml(moneyText(payment.amount))}</strong></p>
${undecided ? buttons : `${late}<p>This payment is <strong>${escapeHtml(status)}</strong>.</p>${back}`}`);
}

/** The page for an address without a payment, and for a request that failed. */
export const problemPage = (problem: string): string => page(`<p>${escapeHtml(problem)}</p>`);

const page = (content: string): string => `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<title>Sandbox payment</title>
${style}
<h1>Sandbox payment</h1>
${content}
</html>
`;
