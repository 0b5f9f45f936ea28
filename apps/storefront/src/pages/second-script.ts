// Everything that follows a press. The first view gets these parts from `useSecondScript`, and they import each other as usual.
export { showLoginLink } from '@floodgate/pages';
export { ProviderNames } from '../checkout/provider-names.js';
export { LoginSheet } from '../look/login-dialog.js';
export { EmbeddedOrders } from './embedded-orders.js';
export { OrdersPage } from './orders-page.js';
export { showPaymentPage } from '../pay/pay-page.js';
export { EarlyRecipient } from '../recipient/early-recipient.js';
export { ChoiceBar } from '../sale/request/choice-bar.js';
export { CodeForm } from '../sale/request/code-form.js';
export { PayBar } from '../sale/reservation/pay-bar.js';
export { PriceChangeCard } from '../sale/price-change/price-change-card.js';
export { Zoom } from '../sale/product/zoom.js';
export { ReservationCards } from '../sale/reservation/reservation-cards.js';
export { PlaceCard } from '../sale/state/state-details.js';
export { UnpaidBanner } from '../unpaid/unpaid-banner.js';
