import { chosenLanguage, finishLinkLogin, finishReturnedLogin } from '@floodgate/pages';
import { render } from 'preact';
import { Console } from './frame/console.js';
import { logins } from './frame/login.js';

await finishReturnedLogin(logins);
const app = document.getElementById('app')!;
await finishLinkLogin(logins, app, chosenLanguage());
render(<Console />, app);
