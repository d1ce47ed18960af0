import { useEffect, useRef, useState } from 'preact/hooks'
import { baseOf } from '../../workers/view-link.ts'
import { NotLoaded } from '../not-loaded.tsx'
import { useAwaited } from '../use-awaited.ts'
import type { Opened } from './files-worker.ts'

/** A file, or those in a folder, without its subfolders. */
async function filesOf(item: DataTransferItem): Promise<File | File[]> {
  const folder = item.webkitGetAsEntry() as FileSystemDirectoryEntry | null
  if (!folder?.isDirectory) return item.getAsFile() ?? []
  const reader = folder.createReader()
  const batches = [] as FileSystemEntry[][]
  const next = () => new Promise<FileSystemEntry[]>(reader.readEntries.bind(reader))
  for (let some; (some = await next()).length > 0;) batches.push(some)
  const files = batches.flat().filter(({ isFile }) => isFile) as FileSystemFileEntry[]
  return Promise.all(files.map((entry) => new Promise<File>(entry.file.bind(entry))))
}

/** Opens files that are dropped anywhere or picked. The report of an import stands above its study. */
export function Files({ hash }: { readonly hash: string }) {
  const [notice, setNotice] = useState<{ role: 'status' | 'alert'; text: string } | undefined>()
  const [reports] = useState(new Map<string, Extract<Opened, { address: string }>['imported']>())
  const running = useRef<Worker | undefined>(undefined)
  const end = (opened?: Opened): void => {
    running.current?.terminate()
    setNotice(opened && 'problem' in opened ? { role: 'alert', text: opened.problem } : undefined)
    if (opened === undefined || 'problem' in opened) return
    if (opened.imported) reports.set(opened.address, opened.imported)
    location.hash = opened.address
  }
  const open = (files: Promise<File[]>): void => {
    end()
    setNotice({ role: 'status', text: 'Opening … Your files stay on this computer.' })
    const worker = (running.current = new Worker(new URL('files.js', document.baseURI), { type: 'module' }))
    worker.addEventListener('message', ({ data }: MessageEvent<Opened>) => end(data))
    worker.addEventListener('error', () => end({ problem: 'Nothing was opened. Check that the server is running.' }))
    files.then(worker.postMessage.bind(worker), () => end({ problem: 'This folder cannot be read.' }))
  }
  useEffect(() => {
    const take = (event: DragEvent): void => {
      if (!event.dataTransfer?.types.includes('Files')) return
      event.preventDefault()
      if (event.type === 'drop') open(Promise.all([...event.dataTransfer.items].map(filesOf)).then((all) => all.flat()))
    }
    // They stay, since this is part of every page.
    for (const type of ['dragover', 'drop'] as const) addEventListener(type, take)
  }, [])
  const pick = (input: HTMLInputElement): void => {
    open(Promise.resolve([...input.files!]))
    // The same file can be chosen again once it is mended.
    input.value = ''
  }
  const imported = reports.get(baseOf(hash))
  const loaded = useAwaited(async () => imported && import('./import-report.tsx').catch(() => null), [imported])
  return (
    <>
      <input id="file-picker" type="file" multiple hidden onChange={({ currentTarget }) => pick(currentTarget)} />
      {notice && (
        <div class="stage file-notice">
          <p role={notice.role}>{notice.text}</p>
          <button onClick={() => end()}>{notice.role === 'alert' ? 'Close' : 'Cancel'}</button>
        </div>
      )}
      {loaded === null ? <NotLoaded /> : imported && loaded && <loaded.ImportReport {...imported} />}
    </>
  )
}
