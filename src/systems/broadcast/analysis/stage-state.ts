/** The state that only the stages of the two lessons draw. */
import { type Chip, hostName, isDeclared, type Lesson, type Tone } from '../../../analysis/api.ts'
import { applyUpdate, INITIAL, toneOfUpdate } from './order-figures.ts'

const ON_STAGE = { stageOnly: true }
/** What a member has delivered stays on the stage after its crash, for comparison with the survivors. */
const KEPT = { ...ON_STAGE, durable: true }

const hostsOf = (lesson: Lesson, program: string): string[] => [
  ...new Set(lesson.processes(program).map((each) => hostName(lesson.trace, each))),
]

/** An update has the colour of the multicast that carries it. */
const toneOf = (message: string): Tone => (/^[AB]/.test(message) ? toneOfUpdate(message) : 'group')

function describeReplica(lesson: Lesson, host: string): void {
  const delivered: Chip[] = []
  const waiting = new Map<number, Chip>()
  let x = INITIAL
  const draw = (at: number): void => {
    lesson.row(at, host, 'Updates', delivered, KEPT)
    lesson.row(at, host, 'Waiting', [...waiting.values()], ON_STAGE)
    lesson.row(at, host, 'Value', [x < 1e9 ? String(x) : x.toPrecision(3)], ON_STAGE)
  }
  draw(0)
  const members = lesson.processes('ordered-member').filter((each) => isDeclared(lesson, each))
  for (const record of lesson.records('held', 'logged', 'historyCut', 'processCreated')) {
    if (record.host !== host) continue
    if (record.type === 'processCreated') {
      if (!members.includes(record.entity)) continue
      delivered.length = 0
      waiting.clear()
      x = INITIAL
    } else if (record.type === 'historyCut') {
      for (const sequence of waiting.keys())
        if (sequence > record.timestamp) waiting.delete(sequence)
    } else if (record.type === 'held') {
      const { sequence, message } = record
      waiting.set(sequence, { text: `#${sequence} ${message}`, tone: toneOf(message) })
    } else {
      const { position, message } = record
      waiting.delete(position)
      delivered.push({ text: message, tone: toneOf(message) })
      x = applyUpdate(x, message)
    }
    draw(record.index)
  }
}

function describeHistory(lesson: Lesson, host: string): void {
  const history: (string | undefined)[] = []
  const delivered = new Set<string>()
  // A token that is passed without a message uses up a number too, but leaves no gap.
  const hasMessage: boolean[] = []
  lesson.row(0, host, 'History', [], ON_STAGE)
  for (const record of lesson.records('held', 'logged', 'historyCut', 'listBegins')) {
    if (record.type === 'held') hasMessage[record.sequence] = true
    if (record.host !== host) continue
    if (record.type === 'held') history[record.sequence] = record.message
    else if (record.type === 'logged') delivered.add(record.message)
    else if (record.type === 'listBegins') hasMessage.splice(record.timestamp + 1)
    else history.splice(record.timestamp + 1)
    const chips = [...history].flatMap((text, sequence): Chip[] => {
      if (text) return [{ text, tone: delivered.has(text) ? 'reply' : 'pending' }]
      return hasMessage[sequence] ? [{ text: '?', tone: 'loss' }] : []
    })
    lesson.row(record, host, 'History', chips, ON_STAGE)
  }
}

/** Each site points to the next one that installs the same ring. */
function describeRing(lesson: Lesson, sites: readonly string[]): void {
  const point = (at: number, host: string, ring: readonly string[]): void => {
    const next = ring[(ring.indexOf(host) + 1) % ring.length] ?? host
    lesson.row(at, host, 'Successor', next === host ? [] : [next], ON_STAGE)
  }
  for (const site of sites) point(0, site, sites)
  const installs = lesson.records('installed').filter(({ host }) => sites.includes(host))
  for (const { index, host, view } of installs)
    point(
      index,
      host,
      sites.filter((site) => installs.some((each) => each.host === site && each.view === view)),
    )
  for (const { index, host } of lesson.records('memberStopped')) {
    if (!sites.includes(host)) continue
    point(index, host, [host])
    lesson.row(index, host, 'Membership', [{ text: 'left the group', tone: 'loss' }], ON_STAGE)
  }
  for (const { index, host, after } of lesson.records('change:tokenHeld'))
    lesson.row(
      index,
      host,
      'Token',
      after === 'yes' ? [{ text: 'token', tone: 'timer' }] : [],
      ON_STAGE,
    )
}

export function describeStageState(lesson: Lesson): void {
  for (const host of hostsOf(lesson, 'ordered-member')) describeReplica(lesson, host)
  const sites = hostsOf(lesson, 'token-site')
  for (const host of sites) describeHistory(lesson, host)
  describeRing(lesson, sites)
}
