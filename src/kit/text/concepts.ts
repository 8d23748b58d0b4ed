// The concepts of durability, as parts of a caption.

export const VOLATILE = { concept: 'volatile' } as const;
export const DURABLE = { concept: 'durable' } as const;
export const LOST = { concept: 'lost' } as const;
