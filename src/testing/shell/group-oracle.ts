/**
 * Random sessions with several named groups beside transactions, migrations and long faults. They are judged by the terminals,
 * the packets and the kernels' records, and by none of the records that the command `group` writes about itself.
 */
import { programsOf, recordsOf } from '../../analysis/api.ts'
import { membersAt, namedGroupsIn } from '../../analysis/lesson/process-groups.ts'
import { rowOf } from '../../analysis/lesson/row-of.ts'
import { latest } from '../../analysis/lesson/sorted.ts'
import { hostName } from '../../analysis/wording/names.ts'
import { libraryDocument } from '../../scenario/registry/catalogue.ts'
import { RandomStream } from '../../simulation/engine/random.ts'
import { loadLessonModel } from '../../ui/drawing/picture/load-model.ts'
import { changesOf, tablesAt } from '../groups/true-groups.ts'
import { trial } from '../runs/trial.ts'
import { at, typed } from './session.ts'

const HOSTS = ['W1', 'W2', 'P1', 'P2', 'P3', 'P4']
/** Each is the start of the next, so a comparison of too few letters would confuse them. */
const GROUPS = ['g', 'g1', 'g12']
const HEALED_S = 200

/** Each text is sent once, and begins with the number of its group. */
const groupOfText = (text) => GROUPS[Number(text[0])]

function drawLines(below, host) {
  const pick = (all) => all[below(all.length)]
  const some = () => HOSTS.filter(() => below(2)).join(' ')
  const processor = () => `P${1 + below(4)}`
  let serial = 0
  const send = (flag) => {
    const group = below(3)
    return `group send ${flag}${GROUPS[group]} ${group}${host}-${++serial}`
  }
  const kinds = [
    () => send(''),
    () => send('-a '),
    () => send('-a '),
    () => `${send('-a ')} @ *`,
    () => `${send('')} &`,
    () => `group join ${pick(GROUPS)} ${some()}`,
    () => `group leave ${pick(GROUPS)} ${pick(HOSTS)}`,
    () => `group ${pick(['members', 'members', 'kill'])} ${pick(GROUPS)}`,
    () => ['begin', `echo ${++serial} >> a`, send('-a '), pick(['commit', 'abort'])],
    () => [`primes 20000 @ ${processor()} &`, `migrate %1 ${processor()}`],
  ]
  const first = GROUPS.filter((_, i) => i % 2 === HOSTS.indexOf(host))
  let time = 0
  return [
    ...first.map((group) => `group join ${group} ${some()}`),
    ...Array.from({ length: 7 }, () => pick(kinds)()).flat(),
  ].map((line) => {
    time += (1 + below(600)) / 1000
    return typed(time, line, host)
  })
}

function drawFault(below) {
  const start = below(5000) / 1000
  const length = 1 + below([100, 3000, 60_000][below(3)])
  const [end, host] = [start + length / 1000, [...HOSTS, 'F1'][below(7)]]
  const multicast = `*.group*/*/SEND.${1 + below(2)}`
  return [
    [at(start, 'crash', host), at(end, 'reboot', host)],
    [at(start, 'isolate', host), at(end, 'heal', 'cable')],
    [at(start, 'cut', 'cable', { amount: [15, 50, 64][below(3)] }), at(end, 'heal', 'cable')],
    [at(start, 'pause', host, { amount: length * 1000 })],
    [at(start, 'delay', multicast, { amount: length * 1000 })],
    [at(start, 'duplicate', multicast)],
  ][below(6)]
}

export function drawGroupSession(seed) {
  const random = new RandomStream(seed, 'named groups')
  const below = (limit) => random.below(limit)
  const interventions = [
    ...drawLines(below, 'W1'),
    ...drawLines(below, 'W2'),
    ...Array.from({ length: below(5) }, () => drawFault(below)).flat(),
    // A fault waits for its frame, and must not hit the last questions.
    typed(HEALED_S / 2, 'group members files; '.repeat(4)),
    ...GROUPS.map((group) => typed(HEALED_S, `group members ${group}`)),
  ]
  return {
    parameters: { tour: 'off', pool: 4, lossPercent: [0, 0, 0, 3][below(4)] },
    interventions: interventions.sort((a, b) => a.time - b.time),
  }
}

const groupOf = (trace, entity) => /^group-(.+)/.exec(trace.localName(entity))?.[1]

/** The texts that the kernels have handed to members, each at its first arrival. */
function deliveriesOf({ trace }) {
  const lines = new Map(recordsOf(trace, ['taskBegun']).map(({ entity, line }) => [entity, line]))
  const seen = new Set()
  return recordsOf(trace, ['received']).flatMap(({ entity, receiver, index }) => {
    const [, text] = /^group send .* (\S+)$/.exec(lines.get(trace.parentOf(entity)) ?? '') ?? []
    const key = `${receiver} ${text}`
    if (!text || programsOf(trace).get(receiver) !== 'sh-member' || seen.has(key)) return []
    seen.add(key)
    return { text, process: receiver, host: hostName(trace, receiver), index }
  })
}

/** Each member on the stage, as `host group text`. */
const drawnMembers = (model, prefix) =>
  model.cards.flatMap((node) =>
    ['', ' 2', ' 3'].flatMap((place) => {
      const [group, text] = ['Group', 'Text'].map(
        (row) => latest(rowOf(node, row + place)?.history ?? [], prefix)?.chips[0]?.text,
      )
      // A processor without a member says its own condition on that line.
      const isVacant = !group && [undefined, 'idle', 'crashed'].includes(text)
      return isVacant ? [] : `${node.name} ${group} ${text}`
    }),
  )

export async function judgeGroups(seed) {
  const { parameters, interventions } = drawGroupSession(seed)
  const run = trial(libraryDocument('whole-system'), { seed, parameters, interventions })
  const model = await loadLessonModel(run)
  const { trace } = model
  const problems = run.summary.violations.map(({ says }) => says)
  if (run.summary.endReason !== 'quiescent') problems.push(`The run ends: ${run.summary.endReason}`)
  const expectSame = (what, found, expected) => {
    const [a, b] = [found, expected].map((each) => each.toSorted().join(', '))
    if (a !== b) problems.push(`${what} has [${a}] instead of [${b}].`)
  }
  const tableAt = (prefix) =>
    tablesAt(model, prefix)
      .map((entry) => ({ ...entry, name: groupOf(trace, entry.group) }))
      .filter(({ name }) => name)

  const deliveries = deliveriesOf(model)
  for (const { text, process, index } of deliveries)
    if (!tableAt(index).some((it) => it.process === process && it.name === groupOfText(text)))
      problems.push(`“${text}” reaches ${trace.nameOf(process)}, which is not in its group.`)

  const shown = recordsOf(trace, ['textShown'])
  const replies = shown.flatMap(({ output, index }) =>
    [...output.matchAll(/(\w+) has received “(.*)”/g)].map(([, host, text]) => ({
      host,
      text,
      index,
    })),
  )
  for (const { host, text, index } of replies)
    if (!deliveries.some((it) => it.host === host && it.text === text && it.index < index))
      problems.push(`The terminal says that ${host} has received “${text}”, but it has not.`)

  // Each change is judged once the records of its instant are complete, and so is the end.
  const instants = [...changesOf(model), ...deliveries].map(({ index }) => trace.time(index))
  for (const time of new Set([...instants, trace.time(trace.length - 1)])) {
    const prefix = trace.firstAt(time + 1)
    const table = tableAt(prefix)
    const textOf = ({ process }) =>
      deliveries.findLast((it) => it.process === process && it.index < prefix)?.text ?? 'no text'
    const members = table.map((it) => `${it.host} ${it.name} ${textOf(it)}`)
    expectSame(`At ${time} ns, the stage`, drawnMembers(model, prefix), members)
    expectSame(
      `At ${time} ns, the Timeline`,
      namedGroupsIn(model).flatMap(({ name, members }) =>
        membersAt(members, prefix - 1).map(({ host }) => `${host} ${name}`),
      ),
      table.map(({ host, name }) => `${host} ${name}`),
    )
  }

  // Once all faults are over, a question reaches every member, unless frames are still lost at random.
  const audits = recordsOf(trace, ['commandBegun']).slice(-GROUPS.length)
  for (const [i, { command, index }] of parameters.lossPercent ? [] : audits.entries()) {
    const { output = '' } = shown.find((each) => each.command === command) ?? {}
    const hosts = tableAt(index).flatMap(({ name, host }) => (name === GROUPS[i] ? host : []))
    expectSame(`The last list of ${GROUPS[i]}`, output.match(/\b[WP]\d\b/g) ?? [], hosts)
  }

  const misses = model.work().decisions.filter(({ act }) => act.startsWith('misses “'))
  for (const { act, host, at: index } of misses)
    if (
      deliveries.some(
        (it) => act === `misses “${it.text}”` && it.host === trace.nameOf(host) && it.index < index,
      )
    )
      problems.push(`${trace.nameOf(host)} ${act}, although it has received it.`)

  const reached = {
    replies: replies.length,
    misses: misses.length,
    crashedMembers: recordsOf(trace, ['crash']).filter(({ host, index }) =>
      tableAt(index).some((it) => it.host === host),
    ).length,
    migrations: recordsOf(trace, ['guestThawed']).filter(({ hasMoved }) => hasMoved).length,
    commits: shown.filter(({ output }) => output === 'committed\n').length,
  }
  return { problems, reached }
}
