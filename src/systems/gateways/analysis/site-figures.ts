/** The structure of two sites: the protocols between them, and what their firewall lets through. */
import type { Lesson } from '../../../analysis/lesson/description.ts'
import type { Edge, Graph, Layer, Now, Slots } from '../../../analysis/lesson/figure.ts'
import { hostName } from '../../../analysis/names.ts'

/** The capacity of a bridge's output queue, as in model/bridge.ts. */
const QUEUE_SLOTS = 32

function programsOf({ setup }: Lesson, name: string) {
  return Object.entries(setup.programs ?? {})
    .filter(([, { program }]) => program === name)
    .map(([identity, { args }]) => ({ host: identity.split('.')[0] ?? '', args }))
}

export function addProtocolsFigure(lesson: Lesson): void {
  const converts = programsOf(lesson, 'gateway-proxy').length > 0
  const gateways = converts ? ['gateway-proxy', 'gateway-agent'] : ['learning-bridge']
  const [client, near, far, server] = ['site-client', ...gateways, 'site-server']
    .flatMap((name) => programsOf(lesson, name))
    .map(({ host }) => host)
  const note = converts ? 'gateway' : 'bridge'
  const local: Layer = { label: 'stop-and-wait', tone: 'request', span: converts ? 2 : 6 }
  const hop = (label: string): Layer => ({ label, span: 2, tone: 'muted' })
  const columns: (Layer | null)[][] = [
    [{ label: `${client}`, note: 'client' }, local, hop('Ethernet')],
    [{ label: `${near}`, note, span: 2 }],
    [null, converts ? { label: 'sliding window', tone: 'group', span: 2 } : null, hop('long line')],
    [{ label: `${far}`, note, span: 2 }],
    [null, converts ? local : null, hop('Ethernet')],
    [{ label: `${server}`, note: 'server' }],
  ]
  lesson.figure('protocols', () => ({
    type: 'layers',
    title: converts ? 'One protocol for each network' : 'One protocol from end to end',
    columns: columns.map((boxes) => ({ boxes })),
  }))
}

/** What a gateway did with the storm's broadcasts, leaving out each LOCATE. */
function stormOutcomes(lesson: Lesson, gateway: string) {
  const arrivals = lesson.packets
    .filter(({ type }) => type === 'BROADCAST' || type === 'GETPID')
    .flatMap(({ type, arrivals: all }) =>
      all
        .filter(({ to, lost }) => !lost && hostName(lesson.trace, to) === gateway)
        .map(({ at }) => ({ type, at })),
    )
  return lesson
    .records('broadcastFiltered')
    .filter(
      ({ host, index }) =>
        host === gateway && arrivals.findLast(({ at }) => at < index)?.type === 'BROADCAST',
    )
}

function queueOf(sent: number, queued: number, dropped: number): Slots {
  const cells = Array.from({ length: QUEUE_SLOTS }, (_, i) =>
    i < queued ? ({ text: '•', tone: 'group' } as const) : '',
  )
  const label = `${queued} of ${QUEUE_SLOTS} queued, ${dropped} dropped`
  const caption = { from: 0, to: 7, label, tone: dropped > 0 ? 'loss' : 'group' } as const
  return {
    type: 'slots',
    rows: [0, 8, 16, 24].map((first) => ({
      cells: cells.slice(first, first + 8),
      pointers: first === 0 ? [{ at: 0, label: `to the line: ${sent} sent` }] : [],
      captions: first + 8 === QUEUE_SLOTS ? [caption] : [],
    })),
  }
}

/** The storm's arrows, and the broadcasts that are queued or dropped at the near gateway. */
function stormOf(lesson: Lesson, source: string, [near, far]: [string, string], blocks: boolean) {
  const { trace } = lesson
  const outcomes = stormOutcomes(lesson, near)
  const sends = lesson
    .records('transmitOpen')
    .filter(
      ({ entity, sender }) =>
        hostName(trace, sender) === near &&
        trace.localName(trace.parentOf(entity)).startsWith('BROADCAST'),
    )
  return (now: Now) => {
    const past = now.past(outcomes)
    const count = (outcome: string): number =>
      past.filter((each) => each.outcome === outcome).length
    const sent = now.past(sends).length
    const label = `${past.length} broadcasts${blocks ? ' blocked' : ''}`
    const edges: Edge[] = []
    if (past.length > 0) edges.push({ from: source, to: near, label, tone: 'group', lost: blocks })
    if (sent > 0)
      edges.push({ from: near, to: far, label: `${sent} sent`, tone: 'group', bend: -1 })
    return {
      edges,
      arrived: past.length,
      sent,
      queued: count('forwarded') - sent,
      dropped: count('dropped'),
    }
  }
}

export function addFirewallFigure(lesson: Lesson): void {
  const [proxy] = programsOf(lesson, 'gateway-proxy')
  const [agent] = programsOf(lesson, 'gateway-agent')
  if (!proxy || !agent) return
  const [near, far] = [proxy.host, agent.host]
  const services = Math.min(4, Number(proxy.args.services ?? 1))
  const calls = lesson.records('siteCallBegan').filter(({ service }) => service <= services)
  const verdicts = lesson.records('siteCallFiltered')
  const [storm] = programsOf(lesson, 'broadcast-storm')
  const callers = new Set(programsOf(lesson, 'site-client').map(({ host }) => host))
  const inside = [...callers, ...(storm ? [storm.host] : [])]
  const blocks = programsOf(lesson, 'learning-bridge')[0]?.args.forwards === 'nothing'
  const filters = !['off', false].includes(agent.args.filter as string | boolean)
  const roleOf = (id: string): string =>
    lesson.setup.hosts.find(({ name }) => name === id)?.roleLabel ?? ''
  const rowOf = (i: number, count: number): number => (count > 1 ? (3 * i) / (count - 1) : 1.5)
  const nodes: Graph['nodes'] = [
    ...inside.map((id, i) => ({ id, note: roleOf(id), at: [0, rowOf(i, inside.length)] as const })),
    {
      id: near,
      label: `proxy ${near}`,
      note: blocks ? 'outbound filter' : 'no filter',
      tone: 'strong',
      at: [1.3, 1.5],
    },
    { id: far, note: filters ? 'inbound filter' : 'no filter', tone: 'strong', at: [2.6, 1.5] },
    ...Array.from({ length: services }, (_, i) => ({
      id: `service ${i + 1}`,
      note: i < Number(agent.args.published) ? 'on S, published' : 'on S, private',
      at: [3.6, rowOf(i, services)] as const,
    })),
  ]
  const ids = nodes.map(({ id }) => id)
  const stormAt = stormOf(lesson, storm?.host ?? '', [near, far], blocks)
  lesson.figure('queue', (now) => {
    const { arrived, sent, queued, dropped } = stormAt(now)
    return {
      title: `${near}’s queue after ${arrived} broadcasts from ${storm?.host}`,
      ...queueOf(sent, queued, dropped),
    }
  })
  lesson.figure('firewall', (now) => {
    const latest = new Map(now.past(calls).map((call) => [call.host, call]))
    const edges = [...latest.values()].flatMap(({ host, entity, service }, i): Edge[] => {
      const outcome = now.past(verdicts).findLast((each) => each.entity === entity)?.outcome
      const tone = service > Number(agent.args.published) ? 'loss' : 'request'
      const call = { from: host, to: near, label: `to service ${service}`, tone } as const
      if (!outcome) return [call]
      const lost = outcome === 'denied'
      const line = { from: near, to: far, label: outcome, bend: 1 - i, lost }
      const admitted = lost ? [] : [{ from: far, to: `service ${service}`, tone } as const]
      return [call, { ...line, tone }, ...admitted]
    })
    const broadcasts = stormAt(now)
    return {
      type: 'graph',
      title: 'What passes the gateways',
      nodes,
      edges: [...edges, ...broadcasts.edges],
      captions: [{ at: [1.93, 0.6], text: 'slow line', tone: 'muted' }],
      outlines: [
        { label: 'Site 1', members: ids.slice(0, ids.indexOf(far)) },
        { label: 'Site 2', members: ids.slice(ids.indexOf(far)) },
      ],
    }
  })
}
