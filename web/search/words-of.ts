/** In lower case, letters and digits alone: `M/M/1` is `mm1`, and `time-out` is `timeout`. */
export const joined = (text: string): string => text.toLowerCase().replaceAll(/[^\p{L}\d]/gu, '')

/** The words of a text or a name, in lower case: `timeToLive` has three. */
export const wordsOf = (text: string): string[] =>
  text
    .replaceAll(/(\p{Ll})(\p{Lu})/gu, '$1 $2')
    .toLowerCase()
    .match(/[\p{L}\d]+/gu) ?? []

/** What the forms of a word share, in British and American spelling: `shard` for `shards` and `sharding`. */
export const stemOf = (word: string): string =>
  word
    .replace(/(?<=.{3})iz/, 'is')
    .replace(/(?<=.{3})ie[sd]$/, 'y')
    .replace(/(?<=.{2}[^s])s$/, '')
    .replace(/(?<=.{4})(?:ing|ed|er|e)$/, '')
