// Extracts the engine's error codes and file formats, for the manual's tables.

import ts from 'typescript';
import { findFiles } from '../../build/find-files.mjs';
import { ERROR_CODES, type ErrorCode, FerrisError } from '../../kit/engine.ts';
import { nodesOf, textOf, treeOf } from './source.ts';

export interface ErrorRow {
  readonly code: string;
  readonly doc: string;
  readonly retryable: boolean;
}

export function errorCodes(): ErrorRow[] {
  return Object.entries(ERROR_CODES).map(([code, doc]) => ({
    code,
    doc,
    retryable: new FerrisError(code as ErrorCode, doc).retryable,
  }));
}

export interface FormatRow {
  readonly noun: string;
  readonly magic: string;
  readonly version: number;
  readonly path: string;
}

/** Every file format: an object in the engine with a magic, a version and a noun. */
export function fileFormats(): FormatRow[] {
  const candidates = findFiles('engine/**/*.ts').filter((path) => textOf(path).includes('magic:'));
  return candidates.flatMap((path) => {
    const rows: FormatRow[] = [];
    for (const node of nodesOf(treeOf(path))) {
      const row = ts.isObjectLiteralExpression(node) ? formatOf(node, path) : undefined;
      if (row) rows.push(row);
    }
    return rows;
  });
}

function formatOf(node: ts.ObjectLiteralExpression, path: string): FormatRow | undefined {
  const value = (name: string): string | undefined => {
    const property = node.properties.find((candidate) => candidate.name?.getText() === name);
    const initializer = property && ts.isPropertyAssignment(property) && property.initializer;
    return initializer && ts.isLiteralExpression(initializer) ? initializer.text : undefined;
  };
  const [magic, version, noun] = ['magic', 'version', 'noun'].map(value);
  if (magic === undefined || version === undefined || noun === undefined) return undefined;
  return { magic: magic.replaceAll('\0', '\\0'), version: Number(version), noun, path };
}
