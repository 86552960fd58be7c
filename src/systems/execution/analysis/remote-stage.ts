/** The state that the stage of remote execution draws: terminals, name servers, the environment and the files. */
import type { Chip, Lesson, Tone } from '../../../analysis/api.ts'
import { hostsOf } from './load-table.ts'
import { recordsOf } from './servers-figure.ts'

const ON_STAGE = { stageOnly: true }
const LASTING = { ...ON_STAGE, durable: true }
const PARTS = { terminal: 'terminal', names: 'name server', files: 'input file', user: 'user ID' }
const SCREEN_LINES = 2

export function describeRemoteStage(lesson: Lesson, ownerOf: (file: number) => string): void {
  const { home, server, workstations, omitted, lookups, reads } = recordsOf(lesson)
  const toneOf = (owner: string): Tone => (owner === home ? 'request' : 'loss')
  const meaningAt = (host: string): string => `rates → ${host}’s rates`
  const files = (used?: string): Chip[] =>
    workstations.map((owner) => ({
      text: `${owner}’s rates`,
      tone: owner === used ? toneOf(owner) : 'plain',
    }))
  for (const host of hostsOf(lesson, 'home-names')) {
    lesson.row(0, host, 'Names', [meaningAt(host)], LASTING)
    lesson.row(0, host, 'Lines', [], ON_STAGE)
  }
  lesson.row(0, server, 'Files', files(), LASTING)
  lesson.row(0, server, 'Results', [], ON_STAGE)
  lesson.row(0, server, 'Result file', ['Output file'], { ...LASTING, isHeading: true })
  for (const { index, host, file } of lookups) {
    lesson.row(index, host, 'Names', [{ text: meaningAt(host), tone: toneOf(host) }], LASTING)
    const read = reads.find((each) => each.index > index)
    if (read) lesson.row(read, server, 'Files', files(ownerOf(file)), LASTING)
  }
  const environment = Object.entries(PARTS).map(
    ([part, name]): Chip =>
      part === omitted
        ? { text: `no ${name}`, tone: 'loss' }
        : { text: `${home}’s ${name}`, tone: 'request' },
  )
  for (const record of lesson.records('environmentMade', 'environmentCleared'))
    lesson.row(
      record,
      record.host,
      'Environment',
      record.type === 'environmentMade' ? environment : [],
      ON_STAGE,
    )
  const screens = new Map<string, Chip[]>()
  for (const record of lesson.records('lineShown', 'crash', 'change:text')) {
    const { host } = record
    if (record.type === 'crash') screens.delete(host)
    else if (record.type === 'lineShown') {
      const lines = [...(screens.get(host) ?? []), { text: record.line, tone: toneOf(host) }]
      screens.set(host, lines)
      lesson.row(record, host, 'Lines', lines.slice(-SCREEN_LINES), ON_STAGE)
    } else if (record.name.endsWith('report')) {
      const tone = record.name === 'report' ? 'request' : 'loss'
      lesson.row(
        record,
        host,
        'Results',
        record.after.split(' ').map((text) => ({ text, tone })),
        ON_STAGE,
      )
    }
  }
}
