/** Where the machines of the whole system stand, however many they are. */
import type { Lesson, StagePlan } from '../../../analysis/api.ts'
import { memberThings, poolOfMembers, TEXT_IN_BRIEF } from './group-picture.ts'
import { namesOwners } from './jobs.ts'
import { namedGroupsOf } from './named-groups.ts'

type MachineSet = StagePlan['machines'][number]

/** A larger pool is drawn as a crowd. */
const MOST_PROCESSORS = 9
/** The room of a crowd's member that still has a name. */
const CROWD_PITCH = 50
const WIDEST_CROWD = 400
/** Machines that are wider in all would have small type on a projector. */
const COMFORTABLE_WIDTH = 900
/** The same for a phone. */
const NARROW_WIDTH = 660

/** With at most this many processors and lines in a machine, the stage is low. */
const LOW = { processors: 4, lines: 2 }

/** A machine that shows a group's name needs this width. */
const MEMBER_WIDTH = 82

const SCREEN = {
  shape: 'workstation',
  countedBy: 'workstations',
  width: 110,
  colour: 'Command',
  inside: [{ state: 'Command' }, { state: 'Output' }],
} as const
const PROCESSOR = {
  shape: 'processor',
  label: 'Processor pool',
  countedBy: 'pool',
  width: 68,
  colour: 'Program',
  inside: [
    { state: 'Program', width: 62 },
    { state: 'Progress', as: 'progress' },
  ],
} as const
/** Where several workstations use the pool, a processor also says whose program it runs. */
const SHARED_PROCESSOR = {
  ...PROCESSOR,
  stripes: 'Shared by',
  inside: [PROCESSOR.inside[0], { state: 'Owner', width: 62 }, PROCESSOR.inside[1]],
} as const
const SERVER = {
  shape: 'server',
  width: 116,
  colour: 'Replica',
  inside: [{ state: 'File', as: 'cells', width: 98 }, { state: 'Replica' }],
} as const

/** Among other users, a file has its directory too. */
const SHARED_SERVER = {
  ...SERVER,
  width: 140,
  inside: [{ ...SERVER.inside[0], width: 128 }, SERVER.inside[1]],
} as const

export const hostsOf = ({ setup }: Lesson, role: string): string[] =>
  setup.hosts.filter((host) => host.role === role).map(({ name }) => name)

/** The servers that exist for this program. */
export const hostsRunning = (lesson: Lesson, program: string): string[] =>
  hostsOf(lesson, 'server').filter((host) =>
    Object.entries(lesson.setup.programs ?? {}).some(
      ([identity, its]) => its.program === program && identity.startsWith(`${host}.`),
    ),
  )

/** Undefined unless the system is two Ethernets, of which the second has only the gateway and file servers. */
export function secondSiteOf(lesson: Lesson): StagePlan['secondSite'] {
  const { networks = [] } = lesson.setup
  if (networks.length !== 2 || networks.some(({ kind }) => kind !== 'bus')) return undefined
  const names = networks[1]?.attachments.map(({ host }) => lesson.trace.nameOf(host)) ?? []
  const machines = hostsOf(lesson, 'file-server').filter((name) => names.includes(name))
  const gateway = hostsOf(lesson, 'gateway').find((name) => names.includes(name))
  return gateway && machines.length > 0 && names.length === machines.length + 1
    ? { gateway, machines }
    : undefined
}

/** The first half stands above the cable, and the rest below it. */
function onBothSides(names: readonly string[]): MachineSet[] {
  const half = Math.ceil(names.length / 2)
  return [names.slice(0, half), names.slice(half)].map((own, tier) => ({ names: own, tier }))
}

/** `tier` is that of the run server and the printers. */
function firstSite(
  lesson: Lesson,
  remote: readonly string[],
  isCrowd: boolean,
  tier: number,
): MachineSet[] {
  const pool = hostsOf(lesson, 'pool')
  const screens = onBothSides(hostsOf(lesson, 'workstation')).map((set) => ({
    ...SCREEN,
    ...set,
    label: set.names.length > 1 ? 'Workstations' : 'Workstation',
  }))
  const crowd = [Math.min(WIDEST_CROWD, CROWD_PITCH * Math.ceil(pool.length / 2)), 2 * CROWD_PITCH]
  const servers = hostsOf(lesson, 'file-server').filter((name) => !remote.includes(name))
  return [
    ...screens.slice(0, 1),
    {
      ...(namesOwners(lesson) ? SHARED_PROCESSOR : PROCESSOR),
      names: pool,
      ...(isCrowd && { crowd, namedBy: 'Owner in brief' }),
    },
    ...screens.slice(1),
    {
      names: hostsRunning(lesson, 'run-server'),
      shape: 'processor',
      label: 'Run server',
      tier,
      width: 92,
      ...(lesson.setup.otherUsers && { colour: 'Load' }),
      inside: [
        { state: 'Choice', width: 86 },
        { state: lesson.setup.otherUsers ? 'Load' : 'status' },
      ],
    },
    {
      ...(lesson.setup.otherUsers ? SHARED_SERVER : SERVER),
      names: servers,
      label: 'File servers',
      countedBy: 'fileServers',
      tier: 1,
    },
    {
      names: hostsRunning(lesson, 'device-server'),
      shape: 'printer',
      label: 'Printer',
      tier,
      width: 76,
      ...(namesOwners(lesson)
        ? { colour: 'Program', inside: [{ state: 'Program' }, { state: 'Owner' }] }
        : { inside: [{ state: 'Program' }] }),
    },
  ]
}

/** Machines that ever have a member of a named group draw it too. In a crowd, the last text takes the owner's line. */
function withMembers(lesson: Lesson, set: MachineSet): MachineSet {
  const things = memberThings(lesson, set.names)
  if (things.length === 0) return set
  if (set.crowd) return { ...set, namedBy: TEXT_IN_BRIEF }
  const width = Math.max(set.width ?? 0, MEMBER_WIDTH)
  const own = poolOfMembers(lesson).includes(set.names[0] ?? '') ? [] : (set.inside ?? [])
  return { ...set, width, inside: [...own, ...things] }
}

/** The width of the machines on the fuller side of the cable. */
function widthOf(sets: readonly MachineSet[]): number {
  const rowWidth = (row: number): number =>
    sets
      .filter(({ tier = 0 }) => tier === row)
      .reduce((sum, { names, width = 0, crowd }) => sum + (crowd?.[0] ?? width * names.length), 0)
  return Math.max(rowWidth(0), rowWidth(1))
}

/** A narrow machine keeps its name and its condition, and a narrow crowd has a third row. */
function narrowed(set: MachineSet): MachineSet {
  const { shape, crowd, names } = set
  if (crowd) {
    const columns = Math.min(6, Math.ceil(names.length / 2))
    return { ...set, crowd: [46 * columns, names.length > 2 * columns ? 138 : 92] }
  }
  if (shape === 'server') return { ...set, width: 70, inside: [{ state: 'Replica', width: 68 }] }
  return shape === 'workstation' || shape === 'printer' ? { ...set, width: 48, inside: [] } : set
}

/** The first choice that fits beside the second site, or else the narrowest, together with that site. */
function fitting(
  choices: readonly MachineSet[][],
  beyond: readonly MachineSet[],
  width: number,
): MachineSet[] {
  const room = Math.max(width - widthOf(beyond), Math.min(...choices.map(widthOf)))
  return [...(choices.find((sets) => widthOf(sets) <= room) ?? []), ...beyond]
}

/** Undefined for any other arrangement of gateways, which the cards draw. */
export function planOf(lesson: Lesson): StagePlan | undefined {
  const secondSite = secondSiteOf(lesson)
  if (!secondSite && hostsOf(lesson, 'gateway').length > 0) return undefined
  const remote = secondSite?.machines ?? []
  const beyond: MachineSet[] = secondSite
    ? [
        { names: [secondSite.gateway], shape: 'gateway', width: 56 },
        ...onBothSides(remote).map((set) => ({
          ...SERVER,
          ...set,
          label: 'Second site',
          countedBy: 'remoteServers',
        })),
      ]
    : []
  // To save width, the small servers first move above the cable, and then the pool becomes a crowd.
  const crowds = hostsOf(lesson, 'pool').length > MOST_PROCESSORS ? [true] : [false, true]
  const choices = crowds.flatMap((isCrowd) =>
    [1, 0].map((tier) => firstSite(lesson, remote, isCrowd, tier)),
  )
  const machines = fitting(
    choices.map((sets) => sets.map((set) => withMembers(lesson, set))),
    beyond,
    COMFORTABLE_WIDTH,
  )
  const narrow = fitting(
    choices.map((sets) => sets.map((set) => withMembers(lesson, narrowed(set)))),
    beyond.map(narrowed),
    NARROW_WIDTH,
  )
  const isLow =
    hostsOf(lesson, 'pool').length <= LOW.processors &&
    machines.every(({ inside = [] }) => inside.length <= LOW.lines)
  return {
    layout: 'cable',
    share: 0.575,
    groups: ['job *', ...namedGroupsOf(lesson.trace).map(({ name }) => name)],
    machines,
    ...(isLow && { isLow }),
    ...(widthOf(machines) > NARROW_WIDTH && { narrow }),
    ...(secondSite && { secondSite }),
  }
}
