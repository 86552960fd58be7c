/** The textbook's picture of a monitor, for all three notations: a guarded buffer, and threads that move between its queues. */
import type { Chip, Figure, Slots, Tone } from '../../../analysis/api.ts'
import type { ActivitySpan } from './activities.ts'

/** A thread and its latest activity. The tone `loss` means that it has been aborted. */
export type Thread = Pick<ActivitySpan, 'name' | 'label' | 'tone'>

export interface Places {
  readonly notation: string
  /** In the order in which their activities began, which is their order in a queue. */
  readonly threads: readonly Thread[]
  readonly items: readonly string[]
  readonly capacity: number
  readonly countOf: (semaphore: string) => string
}

const QUEUE_ROOM = 3
const TASK = 'buffer task'
const CONSUMER_TONES: readonly Tone[] = ['group', 'timer']

/** A thread has one short name and one colour, in the queues and in the code. */
export function tokenOf(name: string): { id: string; text: string; tone: Tone } {
  const [kind, number] = name.split(' ')
  if (name === TASK) return { id: name, text: 'task', tone: 'strong' }
  if (kind === 'producer')
    return { id: name, text: number === '1' ? 'Prod' : `Prod${number}`, tone: 'request' }
  return { id: name, text: `C${number}`, tone: CONSUMER_TONES[Number(number) - 1] ?? 'plain' }
}

function wordsOf({ notation, countOf }: Places) {
  const queue = (semaphore: string): string => `${semaphore} = ${countOf(semaphore)}, queue`
  if (notation === 'algol68')
    return {
      frame: 'shared buffer',
      entry: queue('mutex'),
      inside: 'holds mutex',
      consumers: queue('items'),
      producers: queue('slots'),
    }
  if (notation === 'ada')
    return {
      frame: TASK,
      entry: '',
      inside: 'in rendezvous',
      consumers: 'queue for take',
      producers: 'queue for put',
    }
  return {
    frame: 'monitor',
    entry: 'entry queue',
    inside: 'holds the lock',
    consumers: 'nonEmpty queue',
    producers: 'nonFull queue',
  }
}

function placeOf(thread: Thread, all: readonly Thread[]): string {
  const { name, label, tone } = thread
  const [kind = ''] = name.split(' ')
  if (label === 'put' || label === 'take') return 'inside'
  if (label === 'needs lock' || label === 'P(mutex)') return 'entry'
  if (tone !== 'pending') return 'outside'
  // The buffer task serves the first caller of the entry that it has accepted.
  const accepted = all.find((each) => each.name === TASK)?.label
  const first = all.find((each) => each.label === label && each.name.startsWith(kind))
  return thread === first && accepted === (kind === 'producer' ? 'put' : 'take')
    ? 'inside'
    : `${kind}s`
}

const padded = (cells: readonly Chip[], room: number): Chip[] =>
  Array.from({ length: Math.max(room, cells.length) }, (_, i) => cells[i] ?? '')

export function placesFigure(places: Places): Figure {
  const { threads, items, capacity } = places
  const words = { ...wordsOf(places), outside: 'outside' }
  const row = (place: keyof typeof words, room = QUEUE_ROOM): Slots['rows'][number] => {
    const here = threads.filter((each) => each.name !== TASK && placeOf(each, threads) === place)
    return {
      label: words[place],
      cells: words[place]
        ? padded(
            here.map(({ name, tone }) =>
              tone === 'loss' ? { text: `${tokenOf(name).text} dead`, tone } : tokenOf(name),
            ),
            room,
          )
        : [],
    }
  }
  const hasUnderflow = items.length === 0 && threads.some(({ label }) => label === 'take')
  const contents: Chip[] = hasUnderflow
    ? [{ text: '−1', tone: 'loss' }]
    : items.map((id) => ({ id, text: 'item', tone: 'reply' }))
  const guarded = [row('inside', 1), { label: 'buffer', cells: padded(contents, capacity) }]
  const waiting = [row('consumers'), row('producers')]
  // A thread waits on a counting semaphore before it asks for the mutex, but on a condition after it has entered.
  const [outer, inner] =
    places.notation === 'algol68' ? [waiting, guarded] : [[], [...guarded, ...waiting]]
  const rows = [row('outside'), ...outer, row('entry'), ...inner]
  return {
    type: 'slots',
    title: hasUnderflow ? 'Underflow: there is no item to remove' : 'Where the threads are',
    frame: { label: words.frame, from: rows.length - inner.length, to: rows.length - 1 },
    rows,
  }
}
