export { LoginForm } from './login/login-form.js';
export { LoginSheet } from './login/login-sheet.js';
export { LoginStore } from './login/login-store.js';
export type { LoginOffer } from './login/login.js';
export { finishReturnedLogin } from './login/returned-login.js';
export { useStoredState } from './look/stored-state.js';
export { useLater } from './look/use-later.js';
export { useLanguageChoice } from './texts/language-choice.js';
export { LanguageContext, textsOf } from './texts/texts-of.js';
