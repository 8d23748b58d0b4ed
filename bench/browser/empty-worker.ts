// A worker that does nothing but answer.

self.onmessage = () => self.postMessage(undefined);
