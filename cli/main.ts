#!/usr/bin/env node
import { useCompileCache } from '../experiments/run/executor/compile-cache.ts'

// The cache applies only to what is imported after this call.
useCompileCache()
const { runCommand } = await import('./run-command.ts')
await runCommand()
