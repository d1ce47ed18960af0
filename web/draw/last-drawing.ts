const key = 'meanwhile.drawing'

/** The text of the drawing that was last changed in this browser. */
export function lastDrawing(): string | undefined {
  try {
    return localStorage.getItem(key) ?? undefined
  } catch {
    // A browser may refuse storage.
    return undefined
  }
}

export function keepDrawing(text: string): void {
  try {
    localStorage.setItem(key, text)
  } catch {
    // Refused or full: the address still holds the drawing.
  }
}
