// Everything that follows a press. The first view gets these parts from `useSecondScript`, and they import each other as usual.
// One script rather than an `import()` for each part, because each script is a request that can fail at the buyer's turn.
export { showLoginLink, takeOverLogin } from '@floodgate/pages';
export { ProviderNames } from '../checkout/provider-names.js';
export { selectLinkedItems } from '../login/linked-items.js';
export { saveOpening } from '../look/calendar.js';
export { LoginSheet } from '../look/login-dialog.js';
export { EmbeddedOrders } from './embedded-orders.js';
export { LinkHeader } from './link-header.js';
export { MissingPage } from './missing-page.js';
export { OrdersPage } from './orders-page.js';
export { showPaymentPage } from '../pay/pay-page.js';
export { EarlyRecipient } from '../recipient/early-recipient.js';
export { ChoiceBar } from '../sale/request/choice-bar.js';
export { useChoiceBarTexts } from '../sale/request/choice-bar-texts.js';
export { CodeForm } from '../sale/request/code-form.js';
export { ReplaceQuestion } from '../sale/request/replace-question.js';
export { PayBar } from '../sale/reservation/pay-bar.js';
export { PriceChangeCard } from '../sale/price-change/price-change-card.js';
export { Zoom } from '../sale/product/zoom.js';
export { ReservationCards } from '../sale/reservation/reservation-cards.js';
export { ExclusionNote } from '../sale/state/exclusion-note.js';
export { DrawProof } from '../sale/state/draw-proof.js';
export { outlookOf } from '../sale/state/outlook.js';
export { PlaceCard } from '../sale/state/state-details.js';
export { useDetailTexts } from '../sale/state/state-details-texts.js';
export { StateNotice } from '../sale/state/state-notice.js';
export { TabAlert } from '../sale/state/tab-alert.js';
export { UnpaidBanner } from '../unpaid/unpaid-banner.js';
