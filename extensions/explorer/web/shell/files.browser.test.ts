import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import type { Page } from 'playwright-core'
import { expect } from 'vitest'
import { barriers, commandIn, it, saved } from '../in-chromium.ts'

const study = `title: Ours
system:
  users: { part: open-clients, rate: 20/s, calls: vault }
  vault: { part: station, servers: 9, work: "uniform(8ms, 12ms)" }
run: { warmUp: 1s, horizon: 40s, replications: 2 }
`

async function drop(page: Page, path: string, content?: string | Buffer): Promise<void> {
  if (content !== undefined) writeFileSync(path, content)
  const session = await page.context().newCDPSession(page)
  const data = { items: [], files: [path], dragOperationsMask: 1 }
  for (const type of ['dragEnter', 'dragOver', 'drop'] as const)
    await session.send('Input.dispatchDragEvent', { type, x: 9, y: 9, data })
}

it('imports a folder of traces as the command does, and sends nothing', async ({ page, address, folder }) => {
  writeFileSync(join(folder, 'ours.yaml'), study)
  commandIn(folder, 'run', 'ours.yaml', '--otlp', 'spans.jsonl')
  mkdirSync(join(folder, 'traces'))
  writeFileSync(join(folder, 'traces', 'spans.gz'), gzipSync(readFileSync(join(folder, 'spans.jsonl'))))
  commandIn(folder, 'import', 'traces', '--out', 'expected.yaml', '--no-chart')
  writeFileSync(join(folder, 'traces', 'notes.txt'), 'hello')
  await page.goto(`${address}#docs/systems/traces`)
  expect(await page.locator('.docs [aria-current=page]').textContent()).toBe('importing traces')
  const asked: string[] = []
  page.on('request', (request) => asked.push(`${request.method()} ${request.url().replace(address, '')}`))
  await drop(page, join(folder, 'traces'))
  const report = await page.getByRole('region', { name: 'Import' }).innerText()
  expect(report).toMatch(/model fits the traces[^]*users: p50 .* off, fits[^]*capacity of vault is unknown/)
  expect(report).toContain('left out (1, first notes.txt)')
  const file = await saved(page, folder, 'Save', { among: '.import-report' })
  expect(readFileSync(file, 'utf8')).toBe(readFileSync(join(folder, 'expected.yaml'), 'utf8'))
  await page.waitForSelector('.stage .curve')
  expect(await barriers(page)).toEqual([])
  expect(asked).toContain('GET files.js')
  expect(asked.filter((one) => !/^GET (assets\/)?[\w.-]+\.(js|css|woff2)$/.test(one))).toEqual([])
})

it('keeps the drawing when a file is refused, and opens a study again', async ({ page, address, folder }) => {
  const file = join(folder, 'file')
  const text = page.locator('textarea')
  writeFileSync(file, study)
  await page.goto(`${address}#no/study`)
  const chooser = page.waitForEvent('filechooser')
  await page.getByRole('button', { name: 'Open a study or traces' }).press('Enter')
  await (await chooser).setFiles(file)
  await text.fill(study.replace('Ours', 'Changed'))
  for (const [name, content, message] of [
    ['file', 'hello', 'file is not a study file'],
    ['file', Buffer.from([137, 80, 78, 71, 0]), 'save the file as UTF-8'],
    ['file.gz', gzipSync(study).subarray(0, 40), 'file.gz cannot be read'],
    ['file.gz', gzipSync(Buffer.alloc(200e6 + 1), { level: 1 }), 'the page reads 200 MB'],
  ] as const) {
    await drop(page, join(folder, name), content)
    await page.getByText(message).waitFor()
    expect(await page.getByRole('alert').count()).toBe(1)
    expect(await text.inputValue()).toBe(study.replace('Ours', 'Changed'))
  }
  await drop(page, file, study)
  await page.getByRole('heading', { name: 'Ours' }).waitFor()
})
