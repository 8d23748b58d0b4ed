// The file layout of the final solution, in the notation of layout-text.ts.

export const LAYOUT = `.log    frame*
.table  frame* indexAt:4
.list   checksum:4 length:4 names:text*length
frame   checksum:4 length:4 entries:entry*length
entry   keyBytes:4 valueBytes:4 key:text*keyBytes value:text*valueBytes
`;
