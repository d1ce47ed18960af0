import { listenToFiles } from '../../models/framework/parameters/data/input-texts.ts'

/** Programs get their warnings on the console. */
export const warn = (text: string): void => console.warn(`Warning: ${text}`)

/** Reads a study, and warns about its files as the commands do. */
export async function withFileWarnings<T>(read: () => Promise<T>): Promise<T> {
  const listener = listenToFiles()
  try {
    return await read()
  } finally {
    listener.stop()
    for (const text of listener.take()) warn(text)
  }
}
