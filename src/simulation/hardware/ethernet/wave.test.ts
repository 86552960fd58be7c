import { expect, test } from 'vitest'
import { arrivalAt, type Partition, type Wave } from './wave.ts'

const wave = (metre: number, begin: number, end: number) =>
  ({ metre, begin, end, whole: true, repeaterNs: 500 }) as unknown as Wave
const at = (
  from: Wave,
  metre: number,
  partitions: readonly Partition[] = [],
  repeaters: number[] = [],
) =>
  arrivalAt(
    from,
    metre,
    { nsPerMetre: 4, repeaters, partitions },
    { front: 0, tail: 0, whole: true },
  )

test('front and tail are delayed by the distance', () => {
  expect(at(wave(100, 1000, 5000), 350)).toEqual({ front: 2000, tail: 6000, whole: true })
  expect(at(wave(350, 1000, 5000), 100)).toEqual({ front: 2000, tail: 6000, whole: true })
})

test('nothing crosses a partition, and what has crossed continues', () => {
  const partition = { metre: 200, from: 3000, until: Number.POSITIVE_INFINITY }
  // The front passed metre 200 at 1,400 ns. The partition truncates the wave at 3,000 ns, 600 ns before metre 350.
  expect(at(wave(100, 1000, 5000), 350, [partition])).toEqual({
    front: 2000,
    tail: 3600,
    whole: false,
  })
  expect(at(wave(100, 4000, 5000), 350, [partition]).front).toBe(Number.POSITIVE_INFINITY)
  expect(at(wave(100, 4000, 5000), 150, [partition]).whole).toBe(true)
})

test('after a partition is healed the rest of a signal arrives as a fragment', () => {
  const partition = { metre: 200, from: 0, until: 3000 }
  expect(at(wave(100, 1000, 5000), 350, [partition])).toEqual({
    front: 3600,
    tail: 6000,
    whole: false,
  })
})

test('each repeater delays a signal', () => {
  expect(at(wave(100, 1000, 5000), 350, [], [200, 300])).toMatchObject({ front: 3000, tail: 7000 })
  expect(at(wave(350, 1000, 5000), 250, [], [200, 300])).toMatchObject({ front: 1900 })
  expect(at(wave(100, 1000, 5000), 150, [], [200, 300])).toMatchObject({ front: 1200 })
})
