/** Milliseconds after which a page that has no curve, or a slow one, goes on without it. */
const patience = 4000

let settle: () => void

/** Settles when the first curve is drawn. What stands below it is loaded and run afterwards, so as not to delay it. */
export const firstPicture = new Promise<void>((resolve) => {
  settle = resolve
  setTimeout(resolve, patience)
})

export const pictureIsDrawn = (): void => settle()
