// The channel's current session, with its countdown and four products. Every visitor sends the same request, so a CDN can answer it.
const widget = document.querySelector('#channel');
const { url, activityId } = await (await fetch('/channel')).json();
const money = ({ amount, currency }) => (amount / 100).toLocaleString('en', { style: 'currency', currency });
const add = (parent, tag, properties) => parent.appendChild(Object.assign(document.createElement(tag), properties));
let countdown;
// A device's clock can be wrong by minutes, so the time comes from Floodgate's responses.
let offsetMs = 0;
const msUntil = (time) => Date.parse(time) - Date.now() - offsetMs;

async function refresh() {
  let pauseMs = 30_000;
  try {
    const response = await fetch(`${url}/v1/activities/${activityId}?products=4&next=1`);
    if (!response.ok) throw new Error(`Floodgate answered ${response.status}`);
    offsetMs = Date.parse(response.headers.get('date')) - Date.now();
    const { current, next, changesAt } = await response.json();
    show(current ?? next[0], Boolean(current));
    if (changesAt) pauseMs = Math.min(pauseMs, Math.max(0, msUntil(changesAt)));
  } catch (error) {
    // The rest of the home page works without the channel.
    console.warn(error);
    widget.hidden = true;
  }
  // The random part keeps all visitors from asking in the same instant when a session opens.
  setTimeout(refresh, pauseMs + 1000 + Math.random() * 2000);
}

function show(session, isOpen) {
  widget.hidden = !session;
  if (!session) return;
  // The shop sells an open session's products in its own list.
  const link = '#products';
  Object.assign(widget.querySelector('h2 a'), { textContent: session.title, href: link });
  countdown = isOpen ? ['Ends in', session.closesAt] : ['Opens in', session.opensAt];
  tick();
  const list = widget.querySelector('ul');
  list.replaceChildren();
  for (const { title, imageUrl, price, listPrice, soldOut, percentSold } of session.products) {
    const tile = add(add(list, 'li'), 'a', { href: link });
    if (imageUrl) add(tile, 'img', { src: new URL(imageUrl, url), alt: '' });
    add(tile, 'span', { textContent: title });
    const prices = add(tile, 'b', { textContent: `${money(price)} ` });
    if (listPrice) add(prices, 's', { textContent: money(listPrice) });
    if (soldOut) add(tile, 'small', { textContent: 'Sold out' });
    else if (percentSold) add(tile, 'small', { textContent: `${percentSold}% claimed` });
  }
}

function tick() {
  if (!countdown) return;
  const [label, time] = countdown;
  const seconds = Math.max(0, Math.ceil(msUntil(time) / 1000));
  const parts = [seconds / 3600, (seconds / 60) % 60, seconds % 60];
  const clock = parts.map((part) => String(Math.floor(part)).padStart(2, '0')).join(':');
  widget.querySelector('[role=timer]').textContent = `${label} ${clock}`;
}

setInterval(tick, 1000);
if (activityId) refresh();
