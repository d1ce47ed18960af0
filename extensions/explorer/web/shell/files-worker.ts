// The web worker that opens a user's files: one study, or traces, which it imports. It answers once, with `Opened`.

import { decodedChunks } from '../../../../analysis/text-of-file.ts'
import {
  expectedTraces,
  readSpans,
  traceFormat,
} from '../../../../experiments/inputs/measurements/traces/read-spans.ts'
import { type ImportResult, importTraces } from '../../../import/traces/import.ts'
import { linkTo } from '../../../../experiments/study/study-link.ts'
import { studyOfText } from '../runs/library.ts'
import { addressOfFile } from './address-of-file.ts'

export type Opened = { readonly address: string; readonly imported?: ImportResult } | { readonly problem: string }

/** The limit for all files together, unpacked: their text is held in memory. */
const mostBytes = 200e6

async function textsOf(files: readonly File[]) {
  const texts = []
  let size = 0
  for (const file of files.toSorted((a, b) => (a.name < b.name ? -1 : 1))) {
    const fail = () => Promise.reject(new Error(`${file.name} cannot be read. Copy it again, or unpack it first.`))
    const stream = file.stream()
    const reader = (/\.gz$/i.test(file.name) ? stream.pipeThrough(new DecompressionStream('gzip')) : stream).getReader()
    const bytes: Uint8Array<ArrayBuffer>[] = []
    for (let chunk; (chunk = (await reader.read().catch(fail)).value);) {
      size += chunk.length
      if (size > mostBytes)
        throw new Error(`Too large: the page reads ${mostBytes / 1e6} MB in all, unpacked. Use meanwhile import.`)
      bytes.push(chunk)
    }
    texts.push({ path: file.name, bytes, text: { chunks: () => decodedChunks(bytes) } })
  }
  return texts
}

async function open(files: readonly File[]): Promise<Opened> {
  const texts = await textsOf(files)
  const traces = texts.filter(({ text }) => traceFormat(text) !== undefined)
  const other = texts.find((one) => !traces.includes(one))
  if (texts.length === 1 && other)
    return addressOfFile(new File(other.bytes, other.path)).then(
      (address) => ({ address }),
      ({ message }: Error) => ({ problem: `${message} It has no traces either: ${expectedTraces}.` }),
    )
  if (traces.length === 0) return { problem: 'No traces found. Open one study, or traces without subfolders.' }
  const imported = await importTraces(readSpans(traces), (text) => studyOfText('imported.yaml', text))
  const left = other ? `Files without traces are left out (${texts.length - traces.length}, first ${other.path}).` : []
  return { address: linkTo(imported.text), imported: { ...imported, notes: imported.notes.concat(left) } }
}

addEventListener('message', ({ data }: MessageEvent<File[]>) => {
  void open(data).then(postMessage, ({ message }: Error) => postMessage({ problem: message }))
})
