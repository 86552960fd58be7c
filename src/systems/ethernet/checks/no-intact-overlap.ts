import type { Checker, EntityId, FoldContext } from '../../../simulation/checks/api.ts'
import { partitionMetre } from '../../../simulation/checks/api.ts'

interface Signal {
  readonly attempt: EntityId
  readonly frame: EntityId
  readonly metre: number
  readonly begin: number
  end: number
}

interface Partition {
  readonly metre: number
  readonly from: number
  until: number
}

function watchPartitions(context: FoldContext): readonly Partition[] {
  const partitions: Partition[] = []
  context.on('cableCut', (partition) =>
    partitions.push({
      metre: partitionMetre(partition),
      from: partition.time,
      until: Number.POSITIVE_INFINITY,
    }),
  )
  context.on('cableHealed', (repair) => {
    for (const partition of partitions)
      if (partition.metre === partitionMetre(repair))
        partition.until = Math.min(partition.until, repair.time)
  })
  return partitions
}

/** Recomputes signal positions independently of the cable model. */
export const noIntactOverlap: Checker = {
  id: 'no-intact-overlap',
  label: 'no collided frame is accepted',
  says: 'No station receives a frame undamaged if another signal overlapped it there.',
  start(context, verdict) {
    const { nsPerMetre = 0, metres = 0, repeaters = [], repeaterNs = 0 } = context.setup.cable
    const across = metres * nsPerMetre + repeaters.length * repeaterNs
    const places = new Map(context.setup.hosts.map(({ entity, metre }) => [entity, metre]))
    let signals: Signal[] = []
    let longest = 0
    const partitions = watchPartitions(context)
    // A repeater may delay a signal less when it follows another frame; that difference is not an overlap.
    // Nor is the nanosecond that rounded delays can add.
    const slack = repeaters.length * repeaterNs + 1
    const travel = (from: number, to: number) => {
      const between = repeaters.filter((metre) => from < metre !== to < metre).length
      return Math.round(Math.abs(from - to) * nsPerMetre) + between * repeaterNs
    }
    /** When a signal is present at a tap. A cut in between removes its start or its end. */
    const presence = (signal: Signal, metre: number): readonly [number, number] => {
      const delay = travel(signal.metre, metre)
      let [from, to] = [signal.begin + delay, signal.end + delay]
      for (const partition of partitions) {
        if ((partition.metre - signal.metre) * (partition.metre - metre) > 0) continue
        const rest = travel(partition.metre, metre)
        if (signal.begin + travel(signal.metre, partition.metre) - slack < partition.from)
          to = Math.min(to, partition.from + rest)
        else from = Math.max(from, partition.until + rest)
      }
      return [from, to]
    }
    context.on('transmitOpen', ({ time, entity, bits, sender }) => {
      longest = Math.max(longest, bits * (context.setup.cable.bitNs ?? 0))
      // Older signals can no longer overlap a new one.
      const since = time - 2 * (across + longest)
      if (signals.length > 64) signals = signals.filter(({ end }) => end >= since)
      const frame = context.parentOf(entity)
      const end = Number.POSITIVE_INFINITY
      signals.push({ attempt: entity, frame, metre: places.get(sender) ?? 0, begin: time, end })
    })
    context.on('transmitClose', ({ time, entity }) => {
      const signal = signals.find(({ attempt }) => attempt === entity)
      if (!signal) return
      signal.end = time
      const meets = (other: Signal) =>
        other !== signal && other.begin < time + across && other.end > signal.begin - across
      if (signals.some(meets)) verdict.exercised()
    })
    context.on('accepted', ({ entity, receiver, index }) => {
      const own = signals.findLast(({ frame }) => frame === entity)
      const metre = places.get(receiver)
      if (!own || metre === undefined || own.end === Number.POSITIVE_INFINITY) return
      const there = travel(own.metre, metre)
      for (const other of signals) {
        if (other === own || other.end === other.begin) continue
        const [from, to] = presence(other, metre)
        if (to - from <= slack && partitions.length > 0) continue
        if (from >= own.end + there - slack || to <= own.begin + there + slack) continue
        verdict.broken(
          `${context.nameOf(receiver)} accepted ${context.nameOf(entity)}, although ${context.nameOf(other.attempt)} overlapped it at ${metre} m.`,
          index,
        )
      }
    })
  },
}
