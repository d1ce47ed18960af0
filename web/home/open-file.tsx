import { useRef, useState } from 'preact/hooks'
import { addressOfFile } from './address-of-file.ts'

/** Opens a study file of the user's. */
export function OpenFile() {
  const picker = useRef<HTMLInputElement>(null)
  const [problem, setProblem] = useState<string | undefined>()
  const open = async (): Promise<void> => {
    const file = picker.current!.files?.[0]
    // The same file can be chosen again once it is mended.
    picker.current!.value = ''
    try {
      if (file !== undefined) location.hash = await addressOfFile(file)
    } catch (error) {
      setProblem((error as Error).message)
    }
  }
  return (
    <>
      <button type="button" class="button" onClick={() => picker.current!.click()}>
        Open a file
      </button>
      <input ref={picker} type="file" accept=".yaml,.yml,.json" hidden onChange={() => void open()} />
      {problem !== undefined && (
        <p class="small" role="alert">
          {problem}
        </p>
      )}
    </>
  )
}
