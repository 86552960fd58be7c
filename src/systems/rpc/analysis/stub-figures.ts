/** The figures of a call through stubs: its path, its bytes, and its variables beside those of a local call. */
import type { Edge, Figure, Graph, Lesson, Now, Slots, Tone } from '../../../analysis/api.ts'

interface ShownField {
  readonly name: string
  readonly value: string
  readonly bytes: readonly string[]
}

export function fieldsOf(text: string | undefined): ShownField[] {
  return (text?.split('; ') ?? []).map((line) => {
    const [name = '', value = '', bytes = ''] = line.split(/ = | as /)
    return { name: name === 'result' ? 'sum' : name, value, bytes: bytes.match(/\w\w/g) ?? [] }
  })
}

type Stage = 'before' | 'afterLocal' | 'afterRemote' | 'sent' | 'read' | 'answered' | 'restored'

/** The latest call, with the integers of each stage that it has reached. */
interface Call extends Partial<Record<Stage, readonly ShownField[]>> {
  readonly index: number
  /** The record at which it began. */
  readonly begun?: number
  readonly procedure?: string
  readonly failure?: string
}

interface Machine {
  readonly name: string
  readonly isLittleEndian: boolean
}

function callsOf(lesson: Lesson): Call[] {
  const calls: Call[] = []
  const kinds = ['callerVariables', 'rpcBegun', 'rpcEnded', 'marshalled', 'unmarshalled'] as const
  for (const record of lesson.records(...kinds)) {
    const { type, index } = record
    const last = { ...calls.at(-1), index }
    if (type === 'rpcBegun') calls.push({ ...last, begun: index, procedure: record.procedure })
    else if (type === 'rpcEnded')
      calls.push(record.outcome === 'ok' ? last : { ...last, failure: record.outcome })
    else if (type === 'callerVariables') {
      const earlier = record.moment === 'before' ? { index } : last
      calls.push({ ...earlier, [record.moment]: fieldsOf(record.values) })
    } else {
      const [onClient, onServer] =
        type === 'marshalled' ? ['sent', 'answered'] : ['restored', 'read']
      const fields = fieldsOf(record.fields).filter(({ name }) => name !== 'data')
      calls.push({ ...last, [record.entity === record.caller ? onClient : onServer]: fields })
    }
  }
  return calls
}

const assigned = (fields: readonly ShownField[] = []): string =>
  fields.map(({ name, value }) => `${name} = ${value}`).join(', ')
const values = (fields: readonly ShownField[] = []): string =>
  fields.map(({ value }) => value).join(', ')

/** A packet of the stubs, which is not an acknowledgement or a probe. */
interface Sending {
  readonly index: number
  readonly type: string
  readonly code: string
  readonly isRetransmission: boolean
}

/** The call's latest packet in each direction. Until the client is bound, these are BIND and its answer. */
function cableArrows({ sent, answered }: Call, packets: readonly Sending[]): Edge[] {
  const [request, reply] = ['CALL', 'RESULT'].map((type) =>
    packets.findLast((each) => each.type === type),
  )
  if (!request) return []
  const isCall = request.code === 'call'
  if (sent && !isCall) return []
  const again = ({ isRetransmission }: Sending): string => (isRetransmission ? ' again' : '')
  const asked = isCall ? `3. CALL(${values(sent)})` : request.code.toUpperCase()
  const edges: Edge[] = [
    {
      from: 'near',
      to: 'far',
      label: asked + again(request),
      tone: 'request',
      message: request.index,
    },
  ]
  if (!reply || reply.index < request.index) return edges
  const isOk = reply.code === 'ok'
  const result = isCall ? `8. RESULT(${values(answered)})` : 'BOUND'
  const label = (isOk ? result : reply.code.toUpperCase()) + again(reply)
  return [
    ...edges,
    { from: 'far', to: 'near', label, tone: isOk ? 'reply' : 'loss', message: reply.index },
  ]
}

/** The server's a and b. The procedure swaps them, whether or not they are sent back. */
function stackOf({ read, answered }: Call): readonly ShownField[] | undefined {
  if (answered?.length === 3) return answered.slice(0, 2)
  const [a, b] = read ?? []
  return answered && a && b
    ? [
        { ...a, value: b.value },
        { ...b, value: a.value },
      ]
    : read
}

/** What the client stub has done last. */
function clientStubWork({ procedure = '', sent, restored }: Call): string {
  if (restored?.length === 3) return procedure.endsWith('x, x)') ? 'restores x' : 'restores x and y'
  return restored ? 'unmarshals' : sent ? 'marshals' : ''
}

function stubsFigure(
  call: Call,
  packets: readonly Sending[],
  client: Machine,
  server: Machine,
  notes: Readonly<Record<string, string>>,
): Extract<Figure, { type: 'layers' }> {
  const { procedure, before, sent, read, answered, restored, afterRemote, failure } = call
  const arrow = (when: unknown, from: string, to: string, label: string, tone: Tone): Edge[] =>
    when ? [{ from, to, label, tone }] : []
  const work: Readonly<Record<string, string>> = {
    'client stub': clientStubWork(call),
    'server stub': answered ? 'marshals' : read ? 'unmarshals' : '',
  }
  const stub = (label: string, when: unknown) =>
    ({ label, note: notes[label] ?? work[label] ?? '', tone: when ? 'group' : 'plain' }) as const
  return {
    type: 'layers',
    title: 'The path of a remote procedure call',
    cable: true,
    columns: [
      {
        label: `Client ${client.name}`,
        boxes: [
          { label: 'client program', note: assigned((afterRemote ?? before)?.slice(0, 2)) },
          stub('client stub', procedure),
          { label: 'kernel', id: 'near', tone: 'muted' },
        ],
      },
      {
        label: `Server ${server.name}`,
        boxes: [
          { label: 'swapAdd(a, b)', id: 'procedure', note: assigned(stackOf(call)) },
          stub('server stub', read),
          { label: 'kernel', id: 'far', tone: 'muted' },
        ],
      },
    ],
    arrows: [
      ...arrow(procedure, 'client program', 'client stub', `1. ${procedure}`, 'request'),
      ...arrow(sent, 'client stub', 'near', '2. marshal', 'request'),
      ...cableArrows(call, packets),
      ...arrow(read, 'far', 'server stub', '4. unmarshal', 'request'),
      ...arrow(read, 'server stub', 'procedure', '5. call', 'request'),
      ...arrow(answered, 'procedure', 'server stub', '6. return', 'reply'),
      ...arrow(answered, 'server stub', 'far', '7. marshal', 'reply'),
      ...arrow(restored, 'near', 'client stub', '9. unmarshal', 'reply'),
      ...arrow(
        restored,
        'client stub',
        'client program',
        `10. return ${restored?.at(-1)?.value}`,
        'reply',
      ),
      ...arrow(failure, 'client stub', 'client program', `error: ${failure}`, 'loss'),
    ],
  }
}

function argumentsFigure({ sent, read }: Call, client: Machine, server: Machine): Figure {
  const [argument] = sent ?? []
  const inMemory = (machine: Machine, field?: ShownField): Slots['rows'][number] => {
    const bytes = (Number(field?.value) >>> 0).toString(16).padStart(8, '0').match(/../g) ?? []
    if (machine.isLittleEndian) bytes.reverse()
    const tone = !field || field.value === argument?.value ? 'plain' : 'loss'
    const order = machine.isLittleEndian ? 'little-endian' : 'big-endian'
    const value = field?.value.replace(/\B(?=(\d{3})+$)/g, ',')
    return {
      label: `On ${machine.name}`,
      cells: bytes.map((text) => (field ? { text, tone: text === '00' ? tone : 'strong' } : '')),
      captions: [{ from: 0, to: 3, label: field ? `${order}: ${value}` : order, tone }],
    }
  }
  return {
    type: 'slots',
    title: 'The bytes of the first argument',
    durable: true,
    rows: [
      inMemory(client, argument),
      {
        label: 'CALL',
        cells: (argument?.bytes ?? []).map((text) => ({
          text,
          tone: text === '00' ? 'request' : 'strong',
        })),
        captions: argument ? [{ from: 0, to: 3, label: 'in the message', tone: 'request' }] : [],
      },
      inMemory(server, read?.[0]),
    ],
  }
}

function comparisonFigure(call: Call): Figure {
  const { procedure = 'the call', before = [], afterLocal, afterRemote, read, answered } = call
  const count = procedure.endsWith('x, x)') ? 1 : 2
  const isRestored = call.restored?.length === 3
  const variables = (side: string, top: number, fields = before): Graph['nodes'] =>
    fields.slice(0, count).map((field, i) => ({
      id: `${side} ${i}`,
      label: assigned([field]),
      tone: 'strong',
      at: [0, top + (count === 1 ? 0.5 : i)],
    }))
  const copies = answered?.length === 3 ? answered : read
  const parameters = ['a', 'b'].map((name, i) => {
    const [local, remote] = ['local', 'remote'].map((side) => `${side} ${i % count}`) as [
      string,
      string,
    ]
    const copy = { id: `copy ${name}`, label: `${name} = ${copies?.[i]?.value ?? '?'}` }
    const nodes: Graph['nodes'] = [
      { id: name, at: [2, 0.6 + i] },
      { ...copy, tone: 'request', at: [2, 3.2 + i], hidden: !call.sent },
    ]
    const edges: Edge[] = [
      { from: name, to: local, label: 'refers to' },
      isRestored
        ? { from: copy.id, to: remote, label: 'restore', tone: 'reply' }
        : { from: remote, to: copy.id, label: 'copy', tone: 'request' },
    ]
    // The copies exist only once the stub has marshalled the arguments.
    return { nodes, edges: call.sent ? edges : edges.slice(0, 1) }
  })
  return {
    type: 'graph',
    title: `${afterRemote ? 'After' : 'At the start of'} ${procedure}`,
    nodes: [
      ...variables('local', 0.6, afterLocal),
      ...variables('remote', 3.2, afterRemote),
      ...parameters.flatMap(({ nodes }) => nodes),
    ],
    edges: before.length > 0 ? parameters.flatMap(({ edges }) => edges) : [],
    captions: [
      { at: [1, 0], text: 'Local call, by reference' },
      { at: [1, 2.6], text: call.sent ? 'Remote call, with copies' : 'Remote call' },
    ],
  }
}

export function addStubFigures(lesson: Lesson): void {
  const [client, server] = ['stub-caller', 'stub-callee'].map((program): Machine => {
    // From the setup, because a machine may crash before its process starts.
    const [identity = '', setup] =
      Object.entries(lesson.setup.programs ?? {}).find(([, each]) => each.program === program) ?? []
    const order = setup?.args.byteOrder
    return { name: identity.split('.')[0] ?? '', isLittleEndian: order === 'little' }
  }) as [Machine, Machine]
  const calls = callsOf(lesson)
  const latest = (now: Now): Call => now.past(calls, 1)[0] ?? { index: 0 }
  const codes = lesson.setup.formats[0]?.fields.find(({ name }) => name === 'code')?.values
  const packets = lesson.packets
    .filter(({ type }) => type === 'CALL' || type === 'RESULT')
    .map((packet) => ({
      ...packet,
      index: packet.sent,
      code: codes?.[packet.field('operation')] ?? 'ok',
    }))
  const stubs = (now: Now, notes = {}) => {
    const call = latest(now)
    const { begun = now.prefix } = call
    const own = now.past(packets, 16).filter(({ index }) => index > begun)
    return stubsFigure(call, own, client, server, notes)
  }
  lesson.figure('stubs', (now) => stubs(now))
  const [bindings, exports] = [
    lesson.records('interfaceBound'),
    lesson.records('interfaceExported'),
  ]
  const refusals = lesson.records('bindingRefused')
  lesson.figure('binding', (now) => {
    const [[bound], exported] = [now.past(bindings, 1), now.past(exports, 2)]
    const id = exported.at(-1)?.exporter
    const figure = stubs(now, {
      'client stub': bound ? `bound to id ${bound.exporter}` : 'not bound',
      'server stub':
        id === undefined ? '' : `${exported.length > 1 ? 'rebooted:' : 'exports'} id ${id}`,
    })
    const withId = (label = ''): string =>
      label.replace(/CALL\(.*\)/, `CALL, id ${bound?.exporter}`).replace(/^error.*/, 'error')
    const { begun = now.prefix, failure } = latest(now)
    const isRefused = now.past(refusals, 1).some(({ index }) => index > begun)
    const arrows: Edge[] = (figure.arrows ?? []).map((edge) => ({
      ...edge,
      label: withId(edge.label),
    }))
    if (isRefused)
      arrows.push(
        { from: 'far', to: 'server stub', label: 'check', tone: 'request' },
        { from: 'server stub', to: 'far', label: 'refuse', tone: 'loss' },
      )
    if (isRefused && failure)
      arrows.push({ from: 'near', to: 'client stub', label: 'refusal', tone: 'loss' })
    return { ...figure, arrows }
  })
  // The next call begins at the instant of a return, and has no bytes yet.
  const marshalled = calls.filter(({ sent }) => sent)
  lesson.figure('arguments', (now) =>
    argumentsFigure(now.past(marshalled, 1)[0] ?? latest(now), client, server),
  )
  lesson.figure('comparison', (now) => comparisonFigure(latest(now)))
  lesson.figure('procedure', () => ({
    type: 'code',
    title: 'The procedure swapAdd(a, b)',
    lines: ['a = sum = a + b', 'b = a − b', 'a = a − b', 'return sum'],
  }))
}
