import module from 'node:module'

/**
 * Lets V8 keep the bytecode of the modules that this thread loads from now on, for later commands.
 * Node has this cache from 22.8 on, and `NODE_DISABLE_COMPILE_CACHE=1` turns it off.
 */
export function useCompileCache(): void {
  const node: object & { enableCompileCache?: () => unknown } = module
  node.enableCompileCache?.()
}
