/** What the order of delivery does to a replica, and what each member has under each sequence number. */
import type { Chip, Lesson, Tone } from '../../../analysis/api.ts'

export const INITIAL = 10
/** The newest entries that a row has room for. */
const SHOWN = 6

export const toneOfUpdate = (message: string): Tone =>
  message.startsWith('B') ? 'timer' : 'request'

/** Reads the messages as two operations that do not commute. */
export const applyUpdate = (value: number, message: string): number =>
  message.startsWith('B') ? 2 * value : value + 100

function addReplicaValues(lesson: Lesson, members: readonly string[]): void {
  const [logged, crashes] = [lesson.records('logged'), lesson.records('crash')]
  const logs = members.map((label) => {
    let value = INITIAL
    const entries = logged
      .filter(({ host }) => host === label)
      .map(({ index, message }) => {
        const doubles = message.startsWith('B')
        value = applyUpdate(value, message)
        return {
          index,
          value,
          chip: {
            text: `${message} ${doubles ? '×2' : '+100'}`,
            tone: toneOfUpdate(message),
          } as Chip,
        }
      })
    return { label, entries }
  })
  lesson.figure('replica-values', ({ past }) => {
    const seen = logs.map(({ label, entries }) => ({ label, entries: past(entries, SHOWN) }))
    const longest = Math.max(0, ...seen.map(({ entries }) => entries.length))
    return {
      type: 'slots',
      title: `Updates to x = ${INITIAL}`,
      durable: true,
      columns: [...Array<string>(longest).fill(''), 'x'],
      rows: seen.map(({ label, entries }) => ({
        label,
        cells: [
          ...Array.from({ length: longest }, (_, i) => entries[i]?.chip ?? ''),
          past(crashes).some(({ host }) => host === label)
            ? '–'
            : { text: (entries.at(-1)?.value ?? INITIAL).toString(), tone: 'strong' },
        ],
      })),
    }
  })
}

function addHistories(lesson: Lesson, members: readonly string[]): void {
  const records = lesson.records('held', 'logged', 'historyCut', 'crash')
  const histories = members.map((label) => ({
    label,
    own: records.filter(({ host }) => host === label),
  }))
  lesson.figure('histories', ({ past }) => {
    const seen = histories.map(({ label, own }) => {
      const all = past(own, 4 * SHOWN)
      const recent = all.slice(all.findLastIndex(({ type }) => type === 'crash') + 1)
      const held = new Map<number, string>()
      for (const each of recent) {
        if (each.type === 'held') held.set(each.sequence, each.message)
        if (each.type !== 'historyCut') continue
        for (const sequence of held.keys()) if (sequence > each.timestamp) held.delete(sequence)
      }
      return {
        label,
        held,
        delivered: new Set(
          recent.flatMap((each) => (each.type === 'logged' ? [each.message] : [])),
        ),
      }
    })
    const numbers = [...new Set(seen.flatMap(({ held }) => [...held.keys()]))]
      .sort((a, b) => a - b)
      .slice(-SHOWN)
    return {
      type: 'slots',
      title: 'History buffers',
      columns: numbers.map((each) => `#${each}`),
      rows: seen.map(({ label, held, delivered }) => ({
        label,
        cells: numbers.map((number): Chip => {
          const text = held.get(number)
          if (text === undefined)
            return number < Math.max(...held.keys()) ? { text: 'gap', tone: 'loss' } : ''
          return delivered.has(text)
            ? { text, tone: 'reply' }
            : { text: `${text} held`, tone: 'pending' }
        }),
      })),
    }
  })
}

export function addOrderFigures(lesson: Lesson, members: readonly string[]): void {
  addReplicaValues(lesson, members)
  addHistories(lesson, members)
}
