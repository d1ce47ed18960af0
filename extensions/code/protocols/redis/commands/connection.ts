import { integer, options } from '../arguments.ts'
import { type Commands, many, ofConnection, reads, reject } from '../command.ts'
import { error, map, ok, status } from '../resp.ts'

const version = '7.2.0'
const databases = 16
const info = [
  `# Server\r\nredis_version:${version}\r\nredis_mode:standalone\r\n`,
  '# Memory\r\nmaxmemory:0\r\nmaxmemory_policy:noeviction\r\n',
  '# Persistence\r\nloading:0\r\n',
  '# Replication\r\nrole:master\r\nconnected_slaves:0\r\n',
].join('\r\n')
const pong = status('PONG')
const accepted = ofConnection(1, 2, () => ok)

/** Handshakes and health checks. Every password is right. */
export const connection: Commands = {
  hello: ofConnection(0, many, (client, [asked, ...rest]) => {
    const present = client.isResp3 ? '3' : '2'
    const proto = integer(asked ?? present, 'Protocol version is not an integer or out of range')
    if (proto !== 2 && proto !== 3) return error('NOPROTO unsupported protocol version')
    client.name = options(rest, { auth: 2, setname: 1 }).setname?.[0] ?? client.name
    client.isResp3 = proto === 3
    const { id } = client
    return map(Object.entries({ server: 'redis', version, proto, id, mode: 'standalone', role: 'master', modules: [] }))
  }),
  auth: accepted,
  select: ofConnection(1, 1, (client, [number]) => {
    const index = integer(number)
    if (index < 0 || index >= databases) reject('DB index is out of range')
    client.db = client.server.database(index)
    return ok
  }),
  info: ofConnection(0, many, () => info),
  quit: ofConnection(0, many, () => ok),
  reset: ofConnection(0, 0, (client) => {
    client.leave()
    Object.assign(client, { transaction: undefined, name: null, isResp3: false, db: client.server.database(0) })
    return status('RESET')
  }),
  'client|setinfo': accepted,
  'client|setname': ofConnection(1, 1, (client, [name]) => ((client.name = name || null), ok)),
  'client|getname': ofConnection(0, 0, ({ name }) => name),
  'client|id': ofConnection(0, 0, ({ id }) => id),
  // Clients offer this to every server, and do without.
  'client|maint_notifications': ofConnection(0, many, () =>
    reject("unknown subcommand 'MAINT_NOTIFICATIONS'. Try CLIENT HELP."),
  ),
  ping: reads(0, 1, ({ isSubscriberOnly }, [text]) => (isSubscriberOnly ? ['pong', text ?? ''] : (text ?? pong))),
  echo: reads(1, 1, (_, [text]) => text),
  time: reads(0, 0, ({ db }) => [Math.floor(db.now() / 1000), Math.floor((db.now() % 1000) * 1000)].map(String)),
}
