/** Name and version of the pack's format. */
export const packSchema = 'meanwhile/pack@1'

/** Path of the description of a pack inside it. */
export const packFile = 'pack.json'

/** File that lists the SHA-256 of all others, as `sha256sum -c` reads it. */
export const checksumsFile = 'SHA256SUMS'
