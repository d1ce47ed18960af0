import type { Model } from '../../models/definition.ts'
import type { Content } from '../catalogue.ts'

const tail = /p99|tail.latency|hedge|fan-out/i
/** Topics that people search for, each with how it shows in a study or in the names of its model. */
const topics: Readonly<Record<string, RegExp>> = {
  'load balancer': /balancer|load.balanc|dispatch|request-routing|(server|replica)-choice/i,
  'round robin': /round.robin/i,
  timeout: /time-?out/i,
  'tail latency': tail,
  p99: tail,
  autoscaling: /autoscal|rent-a-server/i,
  sharding: /shard|consistent-hashing/i,
  CDN: /CDN|delivery.network|request-routing|parts\/cache|cache-stampede/i,
  LRU: /\bLRU\b/i,
  'exponential backoff': /back-?off/i,
  'M/M/1': /M\/[MG]\/[1c]|parts\/station/,
  Kafka: /Kafka|consumer.group|parts\/queue|"part":"queue"/i,
}

/** A module below models/, as built: Node cannot load its source. */
const compiled = (path: string) =>
  import(/* @vite-ignore */ new URL(`../../dist/models/${path}.js`, import.meta.url).href)

/** What a study is found by: its topics, and the parameters and choices of its model or, in a system, those that it sets. */
export async function keywordsOf(name: string, content: Content): Promise<string[]> {
  const { partKinds } = await compiled('parts/index')
  const model: Model | undefined = content.model && (await compiled(`${content.model}/model`)).default
  // The model of a part also has the parameters of the parts around it.
  const owner: Pick<Model, 'parameters'> | undefined = partKinds.get(name.replace(/^parts\//, '')) ?? model
  const parameters = Object.entries(owner?.parameters ?? {}).flatMap(([key, { choices }]) => [key, ...choices])
  const set = Object.values(content.system ?? {}).flatMap((part) => [...Object.keys(part), part.part, part.policy])
  const given = [...parameters, ...set, ...Object.keys({ ...content.fix, ...content.vary })]
  const names = given.filter((one) => typeof one === 'string').map((one) => one.split('.').at(-1)!)
  const text = JSON.stringify([name, model?.title, names, content])
  return [...new Set([...Object.keys(topics).filter((topic) => topics[topic]!.test(text)), ...names])]
}
