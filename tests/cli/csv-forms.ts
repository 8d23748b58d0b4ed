// One table, in the forms in which editors and spreadsheets save it.

export const CLEAN = 'id,name,note\n007,José,"two\ncoffees"\n8,"Müller, Zoë","said ""soon"""\n';
export const ROWS = [
  { id: '007', name: 'José', note: 'two\ncoffees' },
  { id: '8', name: 'Müller, Zoë', note: 'said "soon"' },
];

const withoutCommas = (delimiter: string) =>
  `id,name,note\n007,José,"two\ncoffees"\n8,"Müller| Zoë","said ""soon"""\n`
    .replaceAll(',', delimiter)
    .replace('|', ',');
const utf16 = (text: string) => Buffer.from(text, 'utf16le');

export const CSV_FORMS: Record<string, string | Buffer> = {
  'clean.csv': CLEAN,
  'byte-order-mark.csv': `\ufeff${CLEAN}`,
  'utf16.csv': utf16(`\ufeff${CLEAN}`),
  'utf16-other-order.csv': utf16(`\ufeff${CLEAN}`).swap16(),
  'semicolons.csv': withoutCommas(';'),
  'tabs.tsv': withoutCommas('\t'),
  'declared.csv': `sep=;\n${withoutCommas(';')}`,
  'misnamed.tsv': CLEAN,
  'title.csv': `Customers 2024,,\n,,\n${CLEAN}`,
  'empty-rows.csv': `${CLEAN.replace('8,', ',,\n8,')},,\n\n`,
  'spaces.csv': CLEAN.replace('name', ' name ').replace('José', '\u00a0José '),
  'accents-apart.csv': CLEAN.normalize('NFD'),
  'unicode-text.txt': utf16(`\ufeff${withoutCommas('\t')}`),
};
