/** A module of the user that `meanwhile explore` has compiled for its study. The page runs no other code of the user. */
export interface OwnFile {
  readonly kind: 'model' | 'part' | 'policy'
  /** What the study calls it. For the page, this is only a key: it never reads a path. */
  readonly name: string
  /** `name@hash` of the module. That of parts exports their kinds by `name`. */
  readonly file: string
}

/** Where the server lists them, as the default export of a module. */
export const ownList = 'own.js'

/** Where the server has the whole texts of its links, which leave out code and `env`. */
export const ownTexts = 'own-texts.js'

/** Where the server has one of them. */
export const placeOfOwn = ({ file }: OwnFile): string => `own-${file.slice(file.lastIndexOf('@') + 1)}.js`
