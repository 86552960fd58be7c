/** A capability's fields, how the server computes its check, and the F-boxes. */
import type { Edge, Figure, Layer, Lesson, Tone } from '../../../analysis/api.ts'
import { argumentsOf, hostName } from '../../../analysis/api.ts'

const RIGHTS: Readonly<Record<string, string>> = { ff: 'all', '01': 'read', '03': 'read, write' }
const BITS = [48, 24, 8, 48]

type WithCapability = { readonly capability: string }

export const shortenHex = (hex = ''): string =>
  hex.replace(/^0+(?=.)/, '').replace(/^(.{4}).{3,}/, '$1…')

export const rightsOf = ({ capability }: WithCapability): string =>
  RIGHTS[capability.split(' ')[2] ?? ''] ?? 'other'

export const checkOf = ({ capability }: WithCapability): string =>
  shortenHex(capability.split(' ')[3])

/** The secret R, as far as the owner's check reveals it: a shortened check holds only the end of R. */
export function secretOf(lesson: Lesson, owner: WithCapability): string {
  const isShortened = lesson
    .processes('capability-server')
    .some((server) => Number(argumentsOf(lesson, server).checkBits) < 48)
  return isShortened ? `…${owner.capability.split(' ')[3]?.slice(-2)}` : checkOf(owner)
}

function fieldsOf(record: WithCapability): Layer[] {
  const [port, object] = record.capability.split(' ')
  const check = `${rightsOf(record) === 'all' ? 'R = ' : ''}${checkOf(record)}`
  const notes = {
    port: shortenHex(port),
    object: shortenHex(object),
    rights: rightsOf(record),
    check,
  }
  return Object.entries(notes).map(([label, note]) => ({ label, note, tone: 'request' }))
}

const columnsOf = (rows: readonly (readonly (Layer | null)[])[]) =>
  BITS.map((_, column) => ({ boxes: rows.map((row) => row[column] ?? null) }))

const path = (...ids: string[]): Edge[] => ids.slice(1).map((to, i) => ({ from: ids[i] ?? '', to }))

const missing = (title: string): Figure => ({
  type: 'message',
  title,
  fields: [{ text: 'none yet', tone: 'muted' }],
})

function addIssueFigures(lesson: Lesson): void {
  const issued = lesson.records('capabilityIssued')
  lesson.figure('layout', (now) => {
    const [owner] = now.past(issued)
    const title = 'The owner’s capability'
    if (!owner) return missing(title)
    const fields = fieldsOf(owner).map(({ label, note }, i) => ({
      text: `${label}, ${BITS[i]} bits`,
      fields: [{ text: note ?? '', tone: 'request' as const }],
    }))
    return { type: 'message', title, fields }
  })
  lesson.figure('restriction', (now) => {
    const [owner, restricted] = now.past(issued)
    const title = 'From the owner’s capability (top) to a restricted one'
    if (!owner || !restricted) return missing(title)
    return {
      type: 'layers',
      title,
      columns: columnsOf([
        fieldsOf(owner),
        [null, null, { label: 'new rights', note: rightsOf(restricted) }, { label: 'xor' }],
        [null, null, null, { label: 'F', note: 'one-way', tone: 'strong' }],
        fieldsOf(restricted).map((field) => ({
          ...field,
          id: `restricted ${field.label}`,
          tone: 'reply',
        })),
      ]),
      arrows: [
        ...path('check', 'xor', 'F', 'restricted check'),
        ...path('new rights', 'xor'),
        ...path('new rights', 'restricted rights'),
        ...path('port', 'restricted port'),
        ...path('object', 'restricted object'),
      ],
    }
  })
}

/** Each capability that reaches the server, from the record at which its holder begins the call. */
export function presentationsOf(lesson: Lesson) {
  const calls = lesson.records('rpcBegun')
  return lesson
    .records('capabilityPresented')
    .map((record) => {
      const call = calls.findLast(
        ({ entity, index }) => entity === record.client && index < record.index,
      )
      return { index: (call ?? record).index, record }
    })
    .sort((a, b) => a.index - b.index)
}

function addCheckFigure(lesson: Lesson): void {
  const [owner] = lesson.records('capabilityIssued')
  const presented = presentationsOf(lesson)
  const verdicts = lesson.records('capabilityAccepted', 'capabilityRefused')
  const attacks = lesson.records('attackTried').slice(0, 1)
  lesson.figure('capabilities', (now) => {
    const record = now.past(presented, 1)[0]?.record
    if (!record || !owner) return missing('The capability that is presented')
    const [, , , check, expected] = record.capability.split(' ')
    const verdict = now.past(verdicts).find(({ index }) => index > record.index)
    const isAccepted = verdict?.type === 'capabilityAccepted'
    const isAttack = attacks.some(
      ({ index, host }) => index < record.index && host === hostName(lesson.trace, record.client),
    )
    const accepted = check === expected ? 'accepted' : 'accepted anyway'
    const hasArrived = record.index < now.prefix
    const comparison: Layer = !hasArrived
      ? { id: 'comparison', label: 'compare', note: '?' }
      : {
          id: 'comparison',
          label: check === expected ? 'equal' : 'different',
          note: verdict ? (isAccepted ? accepted : 'refused') : '…',
          tone: isAccepted && check === expected && !isAttack ? 'reply' : 'loss',
        }
    // With all rights, the check is the secret itself.
    const isOwners = rightsOf(record) === 'all'
    const secret: Layer = {
      label: 'secret R',
      note: secretOf(lesson, owner),
      tone: 'group',
      machine: record.host,
    }
    const hashed: Layer = {
      id: 'F',
      label: 'F',
      note: hasArrived ? shortenHex(expected) : '?',
      tone: 'strong',
    }
    return {
      type: 'layers',
      title: `The capability that ${hostName(lesson.trace, record.client)} presents`,
      columns: columnsOf([
        fieldsOf(record),
        isOwners ? [null, secret, null, comparison] : [null, secret, { label: 'xor' }, null],
        ...(isOwners ? [] : [[null, null, hashed, comparison]]),
      ]),
      boundaries: [{ below: 0, label: `server ${record.host}` }],
      arrows: [
        ...path('object', 'secret R', ...(isOwners ? [] : ['xor', 'F']), 'comparison'),
        ...(isOwners ? [] : path('rights', 'xor')),
        ...path('check', 'comparison'),
      ],
    }
  })
}

/** What the attacker was given, what she presents instead, and the server's verdict. */
function addForgeryFigure(lesson: Lesson): void {
  const [attack] = lesson.records('attackTried')
  const given = lesson.records('capabilityHeld').find(({ host }) => host === attack?.host)
  const presented = presentationsOf(lesson).filter(
    ({ record }) => hostName(lesson.trace, record.client) === attack?.host,
  )
  const verdicts = lesson.records('capabilityAccepted', 'capabilityRefused')
  lesson.figure('forgery', (now) => {
    const record = now.past(presented, 1)[0]?.record
    const title = `The capability that ${attack?.host ?? 'the attacker'} is given (top) and the one she presents`
    if (!given || !record) return missing(title)
    const verdict = now.past(verdicts).find(({ index }) => index > record.index)
    const result = verdict?.type === 'capabilityAccepted' ? 'accepted' : 'refused'
    const forged = fieldsOf(record).map(
      (field): Layer => ({
        ...field,
        id: `forged ${field.label}`,
        tone: field.label === 'rights' ? 'loss' : 'request',
      }),
    )
    const decision: Layer = {
      id: 'verdict',
      label: 'WRITE',
      note: verdict ? result : '…',
      tone: 'strong',
    }
    return {
      type: 'layers',
      title,
      columns: columnsOf([fieldsOf(given), forged, [null, null, decision]]).slice(0, 3),
      boundaries: [{ below: 1, label: `server ${record.host}` }],
      arrows: [
        { from: 'rights', to: 'forged rights', label: 'edited', tone: 'loss' },
        ...path('port', 'forged port'),
        ...path('object', 'forged object'),
        ...path('forged rights', 'verdict'),
      ],
    }
  })
}

/** The owner's capability crosses the cable in the RESTRICT request, where it can be copied. */
function addTapFigure(lesson: Lesson): void {
  const held = lesson.records('capabilityHeld')
  const issued = lesson.records('capabilityIssued')
  const copies = lesson.records('attackTried').filter(({ attack }) => attack === 'use a copy')
  lesson.figure('tap', (now) => {
    const [[owner], [secret, restricted], [copy]] = [
      now.past(held),
      now.past(issued),
      now.past(copies),
    ]
    const title = 'A tap on the cable reads every request, without an F-box'
    if (!owner || !secret) return missing(title)
    const holding = (label: string, tone: Tone): Layer[] => [
      { id: label, label: `${rightsOf(owner)} rights`, note: `R = ${checkOf(owner)}`, tone },
    ]
    return {
      type: 'layers',
      title,
      columns: [
        { label: `Owner ${owner.host}`, boxes: holding('owner', 'request') },
        ...(copy ? [{ label: `${copy.host}’s copy`, boxes: holding('copy', 'loss') }] : []),
        {
          label: `Server ${secret.host}`,
          boxes: [{ label: 'secret R', note: secretOf(lesson, secret), tone: 'group' }],
        },
      ],
      arrows: restricted
        ? [{ from: 'owner', to: 'secret R', label: 'RESTRICT, unencrypted', tone: 'request' }]
        : [],
      cable: true,
    }
  })
}

function addPortsFigure(lesson: Lesson): void {
  const listeners = lesson.records('portListening')
  const [getPort, putPort] = listeners[0]?.ports.split(' ') ?? []
  const named = (port = ''): string => (port === getPort ? 'G' : port === putPort ? 'P' : 'F(P)')
  lesson.figure('ports', (now) => {
    const columns = now.past(listeners, 2).map(({ host, ports }, i) => {
      const [given, admitted] = ports.split(' ')
      const isReached = admitted === putPort
      const boxes: Layer[] = [
        {
          id: `listens ${i}`,
          label: `listens on ${named(given)}`,
          note: given === getPort ? 'secret' : 'public',
        },
        given === admitted
          ? { id: `box ${i}`, label: 'no F-box', tone: 'pending' }
          : { id: `box ${i}`, label: 'F-box', tone: 'strong' },
        {
          id: `receives ${i}`,
          label: `receives on ${named(admitted)}`,
          note: isReached ? 'clients send here' : 'nobody sends here',
          tone: !isReached ? 'muted' : given === getPort ? 'reply' : 'loss',
        },
      ]
      return { label: host, boxes }
    })
    const arrows = columns.flatMap((_, i) => path(`listens ${i}`, `box ${i}`, `receives ${i}`))
    return {
      type: 'layers',
      title: 'Clients send to the port P = F(G)',
      columns,
      arrows,
      cable: true,
    }
  })
}

export function addCapabilityFigures(lesson: Lesson): void {
  addIssueFigures(lesson)
  addCheckFigure(lesson)
  addForgeryFigure(lesson)
  addTapFigure(lesson)
  addPortsFigure(lesson)
}
