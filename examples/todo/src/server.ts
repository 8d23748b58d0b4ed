// The server's entry point. Effects do not run on the server, so it never opens the database.

import { render } from 'svelte/server';
import App from './App.svelte';

export function renderApp(): string {
  return render(App).body;
}
