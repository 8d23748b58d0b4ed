// The message of a test that compares today's output with a frozen file in tests/fixtures/.

export const FORMAT_CHANGED =
  'The bytes written differ from the frozen fixture, which npm run record never replaces. If the format changed, give it a new version and fixture. If only a default changed, pass the old value in this test';
