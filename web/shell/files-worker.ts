// The web worker that opens a user's files: one study, or traces, which it imports. It answers once, with `Opened`.

import { utf16Of } from '../../analysis/text-of-file.ts'
import { expectedTraces, readSpans, traceFormat } from '../../experiments/inputs/measurements/traces/read-spans.ts'
import { type ImportResult, importTraces } from '../../experiments/questions/import/import.ts'
import { linkTo } from '../../experiments/study/study-link.ts'
import { studyOfText } from '../runs/library.ts'
import { addressOfFile } from './address-of-file.ts'

export type Opened = { readonly address: string; readonly imported?: ImportResult } | { readonly problem: string }

/** The limit for all files together, unpacked: their text is held in memory. */
const mostBytes = 200e6

async function unpacked(file: File): Promise<ReadableStreamDefaultReader<Uint8Array>> {
  const [a, b] = new Uint8Array(await file.slice(0, 2).arrayBuffer())
  const isGzip = a === 0x1f && b === 0x8b
  return (isGzip ? file.stream().pipeThrough(new DecompressionStream('gzip')) : file.stream()).getReader()
}

async function textsOf(files: readonly File[]) {
  const texts = []
  let bytes = 0
  for (const file of files.toSorted((a, b) => (a.name < b.name ? -1 : 1))) {
    const fail = () => Promise.reject(new Error(`${file.name} cannot be read. Copy it again, or unpack it first.`))
    const reader = await unpacked(file).catch(fail)
    const chunks: string[] = []
    for (let chunk, decoder; (chunk = (await reader.read().catch(fail)).value);) {
      bytes += chunk.length
      if (bytes > mostBytes)
        throw new Error(`Too large: the page reads ${mostBytes / 1e6} MB in all, unpacked. Use meanwhile import.`)
      decoder ??= new TextDecoder(utf16Of(chunk))
      chunks.push(decoder.decode(chunk, { stream: true }))
    }
    texts.push({ path: file.name, text: { chunks: () => chunks } })
  }
  return texts
}

async function open(files: readonly File[]): Promise<Opened> {
  const texts = await textsOf(files)
  const traces = texts.filter(({ text }) => traceFormat(text) !== undefined)
  const other = texts.find((one) => !traces.includes(one))
  if (texts.length === 1 && other)
    return addressOfFile(new File(other.text.chunks(), other.path)).then(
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
