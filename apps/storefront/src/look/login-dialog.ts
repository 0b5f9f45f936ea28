import css from '@floodgate/pages/login-sheet.css?inline';
import { addStyles } from './styles.js';

addStyles(css);

export { LoginSheet } from '@floodgate/pages';
