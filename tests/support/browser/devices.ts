// The screens of the end-to-end tests.

export const DESKTOP = { viewport: { width: 1280, height: 800 } };
export const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true };

/** The part of an iPhone's screen that Safari's bars leave. A figure must fit it. */
export const SHORT_PHONE = { width: 390, height: 664 };
