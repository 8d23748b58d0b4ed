// The page's client for the service worker: registers the worker and sends it requests.

import type { OfflineRequest, OfflineResponse } from './messages.ts';

const base = import.meta.env.BASE_URL.replace(/\/*$/, '/');

/** Resolves when the worker is ready. Rejects if service workers are unavailable on this page. */
export async function connect(): Promise<ServiceWorker> {
  const registration = await navigator.serviceWorker.register(`${base}service-worker.js`);
  const worker = registration.active ?? registration.waiting ?? registration.installing;
  if (!worker) throw new Error('The browser did not provide a service worker.');
  await new Promise<void>((resolve, reject) => {
    const look = () => {
      if (worker.state === 'activated') resolve();
      if (worker.state === 'redundant')
        reject(new Error('The site could not be saved for offline reading.'));
    };
    worker.addEventListener('statechange', look);
    look();
  });
  return worker;
}

export function ask(worker: ServiceWorker, question: OfflineRequest): Promise<OfflineResponse> {
  return new Promise((resolve) => {
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = ({ data }) => {
      port1.close();
      resolve(data);
    };
    worker.postMessage(question, [port2]);
  });
}

/** Removes a worker left by a preview of the built site on the development server's port. */
export async function removeStaleWorker(): Promise<void> {
  const registration = await navigator.serviceWorker?.getRegistration();
  await registration?.unregister();
}
