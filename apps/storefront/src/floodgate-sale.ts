import { finishReturnedLogin } from '@floodgate/pages';
import { continueLinkLogin, embeddedLoginOf } from './login/embedded-login.js';
import { loginStoreOf } from './login/logins.js';
import { EmbeddedAccount } from './pages/embedded-account.js';
import { EmbeddedActivity } from './pages/embedded-activity.js';
import { laterScripts } from './pages/later-scripts.js';
import { defineSaleElement } from './sale/sale-element.js';
import { provideScripts } from './scripts/scripts.js';

// The script's host is the gateway, unless the attribute `gateway` names another one.
const gateway = new URL(import.meta.url).origin;
provideScripts(laterScripts);
await continueLinkLogin(gateway);
await finishReturnedLogin(loginStoreOf(gateway));
defineSaleElement(gateway, { loginOf: embeddedLoginOf, Activity: EmbeddedActivity, Below: EmbeddedAccount });
