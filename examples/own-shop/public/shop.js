const statuses = {
  placing: 'Reserving…',
  reserved: 'Reserved for you',
  confirming: 'Confirming your payment…',
  sold: 'Order confirmed',
  'not-sold': 'Your payment came too late',
  cancelling: 'Cancelling…',
  cancelled: 'Order cancelled',
};
const refusals = { SOLD_OUT: 'Sold out', LIMIT_REACHED: "You've reached the limit" };
const message = document.querySelector('#message');
const money = (cents, currency) => (cents / 100).toLocaleString('en', { style: 'currency', currency });

async function send(method, path, body = {}) {
  const headers = { 'content-type': 'application/json' };
  const response = await fetch(path, { method, headers, body: JSON.stringify(body) });
  const answer = await response.json();
  message.textContent = response.ok ? (answer.name ? `Hello, ${answer.name}.` : '') : answer.message;
  await refresh();
}

function productRow({ saleId, skuId, title, price, remaining }) {
  const buy = (quantity) => () => send('PUT', `/orders/${crypto.randomUUID()}`, { saleId, sku: skuId, quantity });
  return [`${title}, ${money(price.amount, price.currency)} (${remaining} left)`, { 'Buy 1': buy(1), 'Buy 2': buy(2) }];
}

function orderRow({ number, sku, quantity, state, reason, price, currency, refundedAmount }) {
  const actions = {};
  if (state === 'reserved') {
    actions[`Pay ${money(price * quantity, currency)}`] = () => send('POST', `/orders/${number}/payment`);
    actions.Cancel = () => send('POST', `/orders/${number}/cancel`);
  }
  // Both clicks of a double click send the same ID, so they refund once.
  if (state === 'sold' && refundedAmount + price <= price * quantity)
    actions['Refund 1'] = () => send('PUT', `/orders/${number}/refunds/after-${refundedAmount}`, { quantity: 1 });
  const status = statuses[state] ?? refusals[reason] ?? `Not available (${reason})`;
  const refunded = refundedAmount > 0 ? `, ${money(refundedAmount, currency)} refunded` : '';
  return [`${quantity} × ${sku}: ${status}${refunded}`, actions];
}

async function show(name, rowOf) {
  const response = await fetch(`/${name}`);
  const rows = response.ok ? (await response.json()).map(rowOf) : [];
  const list = document.getElementById(name);
  // Redrawing an unchanged list would take the focus from its buttons.
  if (list.dataset.rows === JSON.stringify(rows)) return;
  list.dataset.rows = JSON.stringify(rows);
  list.replaceChildren();
  for (const [text, actions] of rows) {
    const item = add(list, 'li');
    add(item, 'span', { textContent: text });
    for (const [textContent, onclick] of Object.entries(actions)) add(item, 'button', { textContent, onclick });
  }
}

const add = (parent, tag, properties) => parent.appendChild(Object.assign(document.createElement(tag), properties));
const refresh = () => Promise.all([show('products', productRow), show('orders', orderRow)]);

document.querySelector('#login').addEventListener('submit', (event) => {
  event.preventDefault();
  send('POST', '/login', { name: event.target.customer.value });
});
setInterval(refresh, 2000);
refresh();
