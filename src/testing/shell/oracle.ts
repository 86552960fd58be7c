/** Random commands from two workstations under crashes, loss, partitions and disk faults, judged by what the terminals showed. */
import { RandomStream } from '../../simulation/engine/random.ts'
import { isStrictlySerializable, type Operation } from './plain-files.ts'
import { at, session, typed } from './session.ts'

const HEALED_S = 300

function drawCommands(below, paths, host) {
  let serial = 0
  const command = () => {
    const first = below(3)
    const [a, b] = [paths[first], paths[(first + 1 + below(2)) % 3]]
    const echo = `echo ${host}-${++serial}`
    return [
      `${echo} > ${a}`,
      `${echo} >> ${a}`,
      `${echo} >> ${a}`,
      `${echo} >> ${b}`,
      `cat ${a} ${b}`,
      `cat ${a}`,
      `cp ${a} ${b}`,
      `mv ${a} ${b}`,
      `rm ${a}`,
      'ls -1 /tmp',
    ][below(10)]
  }
  const transaction = (depth) => [
    'begin',
    command(),
    ...(depth < 2 && below(3) === 0 ? transaction(depth + 1) : []),
    command(),
    below(4) ? 'commit' : 'abort',
  ]
  const unit = () =>
    [
      () => transaction(1),
      () => transaction(1),
      () => `${command()} @ *`,
      () => `cat ${paths[below(3)]} | sort`,
    ][below(8)]?.() ?? command()
  let time = 0.2
  return Array.from({ length: 6 }, unit)
    .flat()
    .map((line) => {
      time += below(500) / 1000
      return typed(time, line, host)
    })
}

/**
 * Any disk may tear a write. One file server and one workstation may also lose data, which is as much as three replicas
 * tolerate. A wrecked disk is replaced later. Pauses make programs seem lost.
 */
function drawDiskFaults(below, hasSecondSite) {
  const victims = [`F${1 + below(3)}`, `W${1 + below(2)}`]
  const disks = ['F1', 'F2', 'F3', 'W1', 'W2', ...(hasSecondSite ? ['R1'] : [])]
  return Array.from({ length: below(5) }, () => {
    const start = below(4000) / 1000
    const end = start + below([150, 1500, 12_000][below(3)]) / 1000
    const action = ['tear', 'decay', 'wreck', 'replace', 'pause'][below(5)]
    if (action === 'pause')
      return at(start, action, ['P1', 'P2', ...disks][below(7)], { amount: 1 + below(4e6) })
    const host = action === 'tear' ? disks[below(disks.length)] : victims[below(2)]
    return [
      at(start, action, `${host}/disk`, action === 'decay' ? { amount: below(12) } : {}),
      ...(action === 'wreck' ? [at(end + below(2), 'replace', `${host}/disk`)] : []),
      ...(below(4) ? [at(end, 'reboot', host)] : []),
    ]
  }).flat()
}

/** The files must survive a reboot of all servers, and then be readable without any one of them. */
const finalAudit = (below, paths) => [
  ...['F1', 'F2', 'F3'].map((host) => at(HEALED_S + 30, 'reboot', host)),
  typed(HEALED_S + 40, `echo again >> ${paths[0]}`, 'W2'),
  at(HEALED_S + 60, 'crash', `F${1 + below(3)}`),
  ...paths.map((path) => typed(HEALED_S + 61, `cat ${path}`, 'W2')),
]

export function drawSession(seed: number) {
  const random = new RandomStream(seed, 'shell')
  const below = (limit) => random.below(limit)
  const parameters = {
    pool: 4,
    fanOut: seed % 3 === 1 ? 'parallel' : 'sequential',
    lossPercent: [0, 0, 1, 3][below(4)],
    remoteServers: below(8) === 0 ? 1 : 0,
  }
  const paths = ['/tmp/a', '/tmp/b', parameters.remoteServers ? '/remote/c' : '/tmp/c']
  const hosts = [
    'F1',
    'F2',
    'F3',
    'F1',
    'F2',
    'W1',
    'W2',
    'P1',
    'P2',
    parameters.remoteServers ? 'G' : 'RS',
  ]
  const faults = Array.from({ length: 1 + below(4) }, () => {
    const start = below(4000) / 1000
    const end = start + (1 + below([100, 1500, 12_000][below(3)])) / 1000
    const host = hosts[below(hosts.length)]
    return below(3)
      ? [at(start, 'crash', host), at(end, 'reboot', host)]
      : [
          at(start, 'cut', 'cable', { amount: [15, 50, 64, 350, 370][below(5)] }),
          at(end, 'heal', 'cable'),
        ]
  })
  const builds = below(4) === 0
  const build = builds
    ? [typed(0.1, 'make &'), typed(0.5 + below(1500) / 1000, 'migrate P1 P2', 'W2')]
    : []
  const audit = [
    ...paths.map((path) => `cat ${path}`),
    `echo last >> ${paths[0]}`,
    ...(builds ? ['make', 'cat calc'] : []),
  ]
  return {
    parameters,
    interventions: [
      ...build,
      ...drawCommands(below, paths, 'W1'),
      ...drawCommands(below, paths, 'W2'),
      ...faults.flat(),
      ...drawDiskFaults(below, parameters.remoteServers > 0),
      ...audit.map((line) => typed(HEALED_S, line)),
      ...finalAudit(below, paths),
    ],
  }
}

const isFileCommand = ({ line }) => !/make|calc|migrate/.test(line)
const isMissing = ({ output }) =>
  output.includes('No such file') && !output.includes('lost contact')
const isRefused = ({ output }) =>
  output.includes('changed no files') ||
  (/No quorum|Locked|Conflict|aborted|not respond|output error/.test(output) &&
    !/lost contact/i.test(output))

function operationsOf(commands): Operation[] {
  const operations = []
  const open = new Map()
  for (const command of commands.filter(isFileCommand)) {
    const { shell, line, start, end, status } = command
    // A program may miss the outcome of its commit just before its parent learns it from the fence.
    const output = command.output.replace(/^.*Lost contact during commit.*\n/, '')
    const isKnown = status === 0 || (end !== undefined && isMissing(command))
    const transaction = open.get(shell) ?? { start, depth: 0, steps: [] }
    transaction.depth += { begin: 1, commit: -1, abort: -1 }[line] ?? 0
    if (isKnown) transaction.steps.push({ line, output: isMissing(command) ? null : output })
    else if (line === 'commit' && transaction.depth > 0) transaction.steps.push({ line: 'abort' })
    else if (transaction.depth === 0) transaction.steps.push({ line })
    open.set(shell, transaction.depth > 0 ? transaction : undefined)
    if (transaction.depth === 0 && line !== 'abort' && !isRefused(command))
      operations.push({ ...transaction, end: isKnown ? end : Number.POSITIVE_INFINITY })
  }
  return operations
}

/** Whether a transaction committed although one of its own commands was lost to a fault. */
function commitsInPart(commands): boolean {
  const stacks = new Map<number, boolean[]>()
  return commands.some((command) => {
    const { shell, line, status, output } = command
    const hasFailed = stacks.get(shell) ?? []
    stacks.set(shell, hasFailed)
    if (line === 'begin') hasFailed.push(false)
    else if (line === 'commit' || line === 'abort')
      return hasFailed.pop() && output.startsWith('committed')
    else if (hasFailed.length > 0 && status !== 0 && !isMissing(command))
      hasFailed[hasFailed.length - 1] = true
    return false
  })
}

/**
 * The one split decision that is accepted. A server aborted a transaction, lost its disk and crashed; the coordinator
 * crashed with a damaged log. Nothing then tells this from a commit that was reported, so recovery commits. The server
 * must store every version that the others stored when they committed. What the terminals showed is judged as always.
 */
export function isAbortForgotten(events, transaction: string): boolean {
  const own = events.filter(({ name }) => name === transaction)
  const begun = own.find(({ type }) => type === 'commitBegun')
  const commits = own.filter(({ decision }) => decision === 'commit')
  const aborts = own.filter(({ decision }) => decision === 'abort')
  if (!begun || commits.length === 0 || aborts.length === 0) return false
  const happened = (host, types, after) =>
    events.some(
      (each) =>
        each.host === host &&
        types.includes(each.type) &&
        each.time >= after &&
        each.time < commits[0].time,
    )
  const written = events.filter(
    ({ type, host, time }) =>
      type === 'replicaStored' && commits.some((each) => each.host === host && each.time === time),
  )
  const hasCaughtUp = (host) =>
    written.length > 0 &&
    written.every(({ path, version, time }) =>
      events.some(
        (each) =>
          each.host === host &&
          each.path === path &&
          each.time >= time &&
          (each.version === version || Math.abs(each.version) > Math.abs(version)),
      ),
    )
  return (
    happened(begun.host, ['diskLost', 'blockDecayed', 'blockTorn'], 0) &&
    happened(begun.host, ['crash'], begun.time) &&
    aborts.every(
      ({ host, time }) =>
        happened(host, ['crash'], time) &&
        (host === begun.host || (happened(host, ['diskLost'], 0) && hasCaughtUp(host))),
    )
  )
}

let program: string | undefined

export function judge(seed: number, mutate?) {
  const { interventions, parameters } = drawSession(seed)
  const { commands, problems, summary, events } = session(interventions, parameters, {
    seed,
    mutate,
  })
  program ??= session([typed(0, 'make -j1'), typed(0, 'cat calc')]).commands[1].output
  for (const { check, limit, says } of summary.limits ?? []) {
    const isAccepted =
      check === 'servers-agree' && isAbortForgotten(events, /\bT\d+/.exec(says)?.[0])
    if (limit === 'log-lost' && !isAccepted) problems.push(says)
  }
  if (!isStrictlySerializable(operationsOf(commands)))
    problems.push('No serial order explains the terminals.')
  if (commitsInPart(commands.filter(isFileCommand)))
    problems.push('A transaction committed without one of its commands.')
  const audit = commands.filter(({ start }) => start >= HEALED_S * 1e9)
  if (audit.length < 8) problems.push('The shell does not respond after healing.')
  for (const command of audit) {
    if (command.status !== 0 && !isMissing(command))
      problems.push(`After healing: ${command.output}`)
    if (command.line === 'cat calc' && command.output !== program)
      problems.push('make built a different program.')
  }
  return {
    problems,
    commands: commands.length,
    failed: commands.filter((each) => each.status !== 0 && !isMissing(each)).length,
  }
}
