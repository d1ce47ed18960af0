/**
 * The program of a worker thread of `meanwhile rare`, started by `workers.ts`. It reports that it is ready, and then
 * answers each task with its result.
 * @module
 */
import { parentPort } from 'node:worker_threads'
import { perform, type Task } from './task.ts'

parentPort?.on('message', async (task: Task) => parentPort?.postMessage(await perform(task), []))
parentPort?.postMessage('ready', [])
