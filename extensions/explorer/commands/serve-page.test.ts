import { once } from 'node:events'
import { get, type IncomingMessage } from 'node:http'
import { expect, it, onTestFinished } from 'vitest'
import { installedCopy } from '../../../cli/testing/installed-copy.ts'

it("serves the user's model only to requests for this machine's own names", async () => {
  const copy = installedCopy()
  // npm test does not build the page.
  copy.write('../dist/web/index.html', '<p>Explorer</p>')
  copy.write(
    'mine.mjs',
    `import { defineModel } from 'meanwhile/models'
export default defineModel({
  name: 'my/model', title: 'Mine', source: 'own', parameters: {}, metrics: { one: { unit: '1', doc: 'One.' } },
  run: { horizon: 1, replications: 1 }, build: () => () => ({ one: 1 }),
})`,
  )
  const server = copy.start('explore', './mine.mjs', '--no-open', '--port', '0')
  onTestFinished(() => {
    server.kill()
    copy.remove()
  })
  const { origin, port } = new URL(String(await once(server.stdout!, 'data')).split('\n')[0]!)
  const statusFor = async (host: string, path: string) => {
    const [response] = (await once(get(origin + path, { headers: { host }, agent: false }), 'response')) as [
      IncomingMessage,
    ]
    return response.resume().statusCode
  }
  for (const path of ['/', '/own.js']) {
    const hosts = [`127.0.0.1:${port}`, `localhost:${port}`, `site.test:${port}`, 'localhost.site.test']
    expect(await Promise.all(hosts.map((host) => statusFor(host, path)))).toEqual([200, 200, 403, 403])
  }
})
