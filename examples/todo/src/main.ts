// The browser's entry point, which makes the server-rendered HTML interactive.

import { hydrate } from 'svelte';
import App from './App.svelte';

hydrate(App, { target: document.querySelector('main')! });
