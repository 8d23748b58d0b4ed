// Parses the arguments of a script. The comment at the top of the script is its usage text.

import { readFileSync } from 'node:fs';
import { parseArgs } from 'node:util';

function usage() {
  const [comment] = /^(\/\/.*\r?\n)*/.exec(readFileSync(process.argv[1], 'utf8'));
  return comment.replace(/^\/\/ ?/gm, '').trimEnd();
}

/**
 * Prints the message and the usage text, and exits with code 2.
 * @param {string} message
 * @returns {never}
 */
export function usageError(message) {
  console.error(`${message}\n\nUsage: ${usage()}`);
  process.exit(2);
}

/**
 * Calls `parseArgs`, but exits with the usage text after `--help` or an invalid argument.
 * @template {import('node:util').ParseArgsConfig} Config
 * @param {Config} config
 * @returns {ReturnType<typeof parseArgs<Config>>}
 */
export function parseArguments(config) {
  if (process.argv.includes('--help')) {
    console.log(`Usage: ${usage()}`);
    process.exit(0);
  }
  try {
    return parseArgs(config);
  } catch (error) {
    return usageError(error.message.replace(/ To specify a positional argument.*/, ''));
  }
}

/**
 * Returns the value of an option that must be a positive integer.
 * @param {string} option
 * @param {string} text
 */
export function positiveInteger(option, text) {
  const value = Number(text);
  if (Number.isInteger(value) && value > 0) return value;
  return usageError(`--${option} must be a positive integer, not "${text}"`);
}
