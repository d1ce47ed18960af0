// Loading all models and their claims takes half as long as bundling them, so it runs beside that, in a thread.
import { parentPort } from 'node:worker_threads'
import { factsIndex } from '../models/catalogue/facts-index.ts'

parentPort!.postMessage(await factsIndex())
