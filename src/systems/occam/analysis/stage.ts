/** The stage of a ring of four: each Transputer shows its program, and how far each statement has come. */
import { argumentsOf, type Chip, type Lesson } from '../../../analysis/api.ts'

type Direction = 'input' | 'output'

const CORNERS = [
  [0, 0],
  [1, 0],
  [1, 1],
  [0, 1],
] as const

function describeProgram(
  lesson: Lesson,
  host: string,
  order: readonly Direction[],
  partners: Readonly<Record<Direction, string>>,
): void {
  const words = { input: `input from ${partners.input}`, output: `output to ${partners.output}` }
  const statements: Record<Direction, Chip> = { ...words }
  const draw = (at: number): void =>
    lesson.row(
      at,
      host,
      'program',
      order.map((each) => statements[each]),
      { stageOnly: true },
    )
  draw(0)
  for (const record of lesson.records('occamWaits', 'occamInput', 'occamOutput')) {
    if (record.host !== host) continue
    if (record.type === 'occamWaits') {
      const { direction } = record
      statements[direction] =
        direction === 'input'
          ? { text: `${words.input}: ready`, tone: 'request' }
          : { text: `${words.output}: blocked`, tone: 'timer' }
    } else {
      const direction = record.type === 'occamInput' ? 'input' : 'output'
      statements[direction] = { text: `${words[direction]}: done`, tone: 'reply' }
    }
    draw(record.index)
  }
}

/** The last Transputer may compute before its first statement. */
function describeComputing(lesson: Lesson): void {
  const last = lesson.processes('occam-node').at(-1)
  if (last === undefined || !Number(argumentsOf(lesson, last).computeMicros)) return
  lesson.row(0, last, 'deadlock', [{ text: 'computing', tone: 'pending' }], { stageOnly: true })
  const first = lesson.records('occamWaits').find(({ entity }) => entity === last)
  if (first) lesson.row(first, last, 'deadlock', [], { stageOnly: true })
}

export function describeStage(lesson: Lesson, hosts: readonly string[], order: string): void {
  const next = (i: number): string => hosts[(i + 1) % hosts.length] ?? ''
  lesson.stage({
    layout: 'graph',
    history: 'right',
    share: 0.56,
    links: hosts.map((host, i) => [host, next(i)]),
    machines: [
      {
        names: hosts,
        at: CORNERS,
        shape: 'processor',
        width: 206,
        colour: 'deadlock',
        inside: [
          {
            state: 'program',
            as: 'list',
            room: 2,
            label: order === 'par' ? 'PAR (at once)' : 'SEQ (in order)',
          },
          { state: 'deadlock' },
        ],
      },
    ],
  })
  describeComputing(lesson)
  for (const [i, host] of hosts.entries())
    describeProgram(
      lesson,
      host,
      order === 'one-reversed' && i === 0 ? ['input', 'output'] : ['output', 'input'],
      { input: hosts.at(i - 1) ?? '', output: next(i) },
    )
}
