// A worker that only replies, used as the baseline for worker startup time.

self.onmessage = () => self.postMessage(undefined);
