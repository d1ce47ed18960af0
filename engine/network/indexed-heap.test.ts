import { expect, it } from 'vitest'
import { RandomStream } from '../random/stream.ts'
import { HeapIndex, IndexedHeap } from './indexed-heap.ts'

it('orders equal keys by their second key and then by item, through decreases and removals', () => {
  const stream = new RandomStream('heap', 'ties')
  const second = new Int32Array(60)
  const heap = new IndexedHeap(new HeapIndex(), second)
  heap.reserve(second.length)
  const { keys } = heap
  const inside = new Set<number>()
  for (let step = 0; step < 5000; step++) {
    const item = stream.bernoulli(0.2) && heap.size > 0 ? heap.first : stream.integer(0, second.length - 1)
    if (!inside.has(item)) {
      inside.add(item)
      second[item] = stream.integer(0, 2)
      heap.decrease(item, stream.integer(0, 2))
    } else if (stream.bernoulli(0.5)) {
      second[item]!--
      heap.decrease(item, keys[item]! - stream.integer(0, 1))
    } else {
      inside.delete(item)
      heap.remove(item)
    }
    const [first] = [...inside].sort((a, b) => keys[a]! - keys[b]! || second[a]! - second[b]! || a - b)
    expect(heap.size === 0 ? undefined : heap.first).toBe(first)
  }
})
