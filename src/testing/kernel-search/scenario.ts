/** Builds a plan's machines and runs it. The guests are moved by the programs of the lesson on migration. */
import { fromMs } from '../../base/time-units.ts'
import type { ScenarioDocument } from '../../scenario/document/document.ts'
import { WHOLE } from '../../scenario/registry/simulation.ts'
import { defaultInputs } from '../../scenario/runner/run.ts'
import { type RunOptions, runToEnd } from '../../scenario/runner/run-in-parts.ts'
import type { RunSummary } from '../../simulation/trace/setup.ts'
import { room } from '../runs/trial.ts'
import { auditor, landlord, newcomer, porter } from './audit-programs.ts'
import { GUEST_KILOBYTES, guestsHome, owner } from './migration-programs.ts'
import { GROUP, HOSTS, type Plan } from './plan.ts'
import { type Cast, sender, server } from './programs.ts'

type Definition = NonNullable<ReturnType<typeof WHOLE.programs.get>>
type Process = ScenarioDocument['processes'][number]

/** The checks of the cable and the processors would take a third of the time. */
const COMMON = {
  checkers: WHOLE.common.checkers.filter(({ id }) => ['own-packets', 'legal-states'].includes(id)),
  metrics: [],
}

/** The machine of the audit, which no fault strikes. */
const OUTSIDE = 'Z'

export function runPlan(plan: Plan, options: RunOptions): RunSummary {
  const programs = new Map(WHOLE.programs)
  const guests = new Map<string, ReturnType<Cast['pidOf']>>()
  // The other transports probe a silent server for minutes.
  const auditNs = fromMs(plan.dialect === 'v' ? 60_000 : 3_600_000)
  const add = (
    host: string,
    name: string,
    create: (
      cast: Cast,
      ...given: Parameters<Definition['create']>
    ) => ReturnType<Definition['create']>,
    more: Partial<Definition> = {},
  ): Process => {
    const program = `${host}.${name}`
    const cast = ({ pidOf }: Parameters<Definition['create']>[0]): Cast => ({
      plan,
      auditNs,
      endNs: auditNs + fromMs(4000),
      pidOf: (name) => guests.get(name) ?? pidOf(identityOf(plan, name)),
    })
    programs.set(program, {
      name: program,
      args: {},
      create: (args, self) => create(cast(args), args, self),
      ...more,
    })
    return { host, name, program, restarts: true }
  }
  const residents = <T extends Plan['senders'][number]>(all: readonly T[]): T[] =>
    all.filter(({ isGuest }) => !isGuest)
  const processes: Process[] = [
    ...residents(plan.servers).map((it) => add(it.host, it.name, (cast) => server(cast, it))),
    ...residents(plan.senders).map((it) => add(it.host, it.name, (cast) => sender(cast, it))),
    ...HOSTS.map((host) => add(host, 'porter', () => porter(plan.options.aliens, host))),
    ...Array.from({ length: plan.options.aliens }, (_, i) =>
      add(OUTSIDE, `newcomer${i + 1}`, (_, { pidOf }) =>
        newcomer(
          auditNs,
          HOSTS.map((host) => pidOf(`${host}.porter`)),
          fromMs(5 * i),
        ),
      ),
    ),
    add(OUTSIDE, 'auditor', auditor),
  ]
  const names = [...plan.servers, ...plan.senders].filter((it) => it.isGuest).map((it) => it.name)
  if (names.length > 0) {
    const home = add(HOSTS[0], 'home', (cast) => guestsHome(cast, guests), { guests: names })
    processes.push(
      { ...home, restarts: false },
      add(HOSTS[0], 'landlord', ({ endNs }) => landlord(endNs)),
      add(OUTSIDE, 'owner', owner),
      ...HOSTS.flatMap(migrationServers),
    )
  }
  const document = documentOf(plan, processes, auditNs + fromMs(5000))
  const interventions = plan.faults.flat().sort((a, b) => a.time - b.time)
  const inputs = { ...defaultInputs(document), seed: plan.seed, interventions }
  return runToEnd({ ...WHOLE, programs, common: COMMON }, document, inputs, options)
}

function identityOf({ servers }: Plan, name: string): string {
  return name === GROUP ? name : `${servers.find((each) => each.name === name)?.host}.${name}`
}

/** Each machine passes the guests on to the next. */
function migrationServers(host: string, place: number): Process[] {
  const next = HOSTS[(place + 1) % HOSTS.length]
  const kilobytes = GUEST_KILOBYTES
  const towards = { taker: { process: `${next}.taker` }, room: { process: `${next}.room` } }
  const args = {
    room: {},
    taker: { rooms: { processes: `${host}.room` }, kilobytes },
    forwarder: { ...towards, kilobytes, method: 'pre-copy', returns: 'on' },
  }
  return Object.entries(args).map(([name, args]) => ({
    host,
    name,
    program: name,
    args,
    restarts: true,
  }))
}

function documentOf(plan: Plan, processes: readonly Process[], atMostNs: number): ScenarioDocument {
  const isBridged = plan.network === 'bridged'
  const preset = isBridged ? 'eth10' : plan.network
  const hosts = [...HOSTS, OUTSIDE, ...(isBridged ? ['G'] : [])].map((name, i) => ({
    name,
    // A signal takes whole nanoseconds for 100 m, so that rounding makes no frames overlap.
    metre: 100 * i,
    // Only V’s transport needs aliens.
    ...(name === OUTSIDE && { dialect: 'v' }),
    ...(isBridged && (name === 'C' || name === 'D') && { network: 'east' }),
  }))
  const bridge = { name: 'bridge', host: 'G', program: 'learning-bridge' }
  const base = room({
    network: { preset, lossPercent: plan.lossPercent },
    hosts,
    groups: [{ name: GROUP, number: 1 }],
    processes: isBridged ? [...processes, bridge] : processes,
  })
  return {
    ...base,
    ...(isBridged && {
      networks: [{ name: 'east', preset, metres: 500, attach: [{ host: 'G', metre: 0 }] }],
    }),
    kernel: { dialect: plan.dialect, options: plan.options },
    until: { quiescent: true, atMostMs: atMostNs / fromMs(1) },
  }
}
