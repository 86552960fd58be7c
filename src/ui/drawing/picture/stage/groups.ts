/** The outline of a process group: a band with its name, from which a pocket reaches around each run of neighbours. */

import type { Tone } from '../../../../analysis/lesson/figure.ts'
import type { LessonNode } from '../../../../analysis/lesson/model.ts'
import { isOwnerTone } from '../../../../analysis/lesson/owners.ts'
import {
  hasLeftOutline,
  jobsAt,
  membersAt,
  namedGroupsIn,
  type ProcessGroup,
} from '../../../../analysis/lesson/process-groups.ts'
import { latest, pushTo } from '../../../../analysis/lesson/sorted.ts'
import { clamp } from '../../../../base/arithmetic.ts'
import { identityMatcher } from '../../../../simulation/trace/matching.ts'
import type { Side } from '../../../../simulation/trace/stage-plan.ts'
import { current } from '../machines/card-view.ts'
import type { Moment } from '../moment.ts'
import {
  along,
  type Box,
  boxAround,
  centreOf,
  growBox,
  type Point,
  type Sketch,
} from '../sketch.ts'
import { textWidth } from '../text.ts'
import { inkOf, TONES } from '../tones.ts'
import { TYPE } from './kit.ts'
import type { PlacedMachine, StageLayout } from './layout.ts'
import { boxOf, clusters } from './outlines.ts'
import { HEADING, union, withHeading } from './slots.ts'

const PADDING = 5
const CORNER = 10
const BAND = HEADING - 1

interface Outline {
  readonly band: Box
  readonly box: Box
  readonly path: string
}

function membersByGroup({ model, prefix }: Moment): Map<string, LessonNode[]> {
  const { cards, groups } = model.whole ?? model
  const members = new Map<string, LessonNode[]>()
  for (const node of cards)
    for (const { group } of current(node.memberships, prefix)) pushTo(members, group, node)
  for (const { label, membership, members: all } of groups) {
    const hosts = membership && (latest(membership, prefix)?.hosts ?? [])
    members.set(
      label,
      all.filter(({ host }) => hosts?.includes(host) ?? true),
    )
  }
  return members
}

/**
 * Several outlines would cross, so one job or named group has it: the one that is selected or open, or else the user's newest. A step
 * may highlight several.
 */
function outlinedJobs(moment: Moment, running: readonly ProcessGroup[]): ProcessGroup[] {
  const { highlights, selectedBar, show } = moment
  const highlighted = running.filter(({ name }) => highlights.of(name).length > 0)
  if (highlighted.length > 0) return highlighted
  const isSelected = ({ name, members }: ProcessGroup): boolean =>
    name === selectedBar?.name && membersAt(members, selectedBar.at).length > 0
  const isOpen = ({ topics }: ProcessGroup): boolean => !!topics?.includes(show.topic ?? '')
  const chosen =
    running.find(isSelected) ??
    running.findLast(isOpen) ??
    running.findLast(({ job }) => !job?.isSimulated)
  return chosen ? [chosen] : []
}

interface Candidate
  extends Pick<ProcessGroup, 'name' | 'number' | 'shortNames' | 'formerName' | 'tone'> {
  readonly nodes: readonly LessonNode[]
}

/** The groups that may have an outline at this instant. */
function candidatesOf(moment: Moment): Candidate[] {
  const whole = moment.model.whole ?? moment.model
  const hostsOf = ({ members }: ProcessGroup): string[] =>
    membersAt(members, moment.prefix - 1).map(({ host }) => host)
  // A group becomes no newer when its first member leaves.
  const since = ({ members }: ProcessGroup): number => members[0]?.at ?? 0
  const running = [...jobsAt(whole, moment.prefix), ...namedGroupsIn(whole)]
    .filter((group) => hostsOf(group).length > 0)
    .sort((a, b) => since(a) - since(b))
  const others = [...membersByGroup(moment)]
    .filter(([name]) => !running.some((job) => job.name === name))
    .map(([name, nodes]) => ({ name, nodes }))
  const jobs = outlinedJobs(moment, running).map((job) => {
    const hosts = hostsOf(job)
    return { ...job, nodes: whole.cards.filter(({ name }) => hosts.includes(name)) }
  })
  return [...others, ...jobs]
}

/** The machines of a job have its workstation's colour, and would vanish in an outline of the same. */
const fillOf = (tone: Tone): string => TONES[isOwnerTone(tone) ? 'muted' : tone].fill

function rounded(corners: readonly Point[]): string {
  const curves = corners.map((corner, i) => {
    const [start, end] = [i - 1, (i + 1) % corners.length].map((n) => {
      const other = corners.at(n) as Point
      const length = Math.hypot(other[0] - corner[0], other[1] - corner[1])
      return along(corner, other, Math.min(0.5, CORNER / length))
    })
    return `${start}Q${corner} ${end}`
  })
  return `M${curves.join('L')}Z`
}

/** The band passes the machines of `row` on the given side. */
export function outlineOf(pockets: readonly Box[], row: Box, side: Side): Outline {
  const { x, width } = union(pockets)
  const isBelow = side === 'below'
  const inner = isBelow ? row.y + row.height : row.y
  const outer = inner + (isBelow ? BAND : -BAND)
  const corners = pockets
    .toSorted((a, b) => a.x - b.x)
    .flatMap((pocket, i): Point[] => {
      const [right, end] = [pocket.x + pocket.width, pocket.y + (isBelow ? 0 : pocket.height)]
      return [
        [pocket.x, i === 0 ? outer : inner],
        [pocket.x, end],
        [right, end],
        [right, i === pockets.length - 1 ? outer : inner],
      ]
    })
  return {
    band: { x, width, y: Math.min(inner, outer), height: BAND },
    box: withHeading({ ...row, x, width }, side, BAND),
    path: rounded(corners),
  }
}

const around = (machines: readonly PlacedMachine[]): Box =>
  growBox(union(machines.map(boxOf)), PADDING)

/** The members on one side of a cable share an outline. Elsewhere, only neighbours do. The widest comes first. */
function outlinesOf(layout: StageLayout, members: readonly PlacedMachine[]): Outline[] {
  const parts = clusters(layout, members)
  if (!layout.bus)
    return parts.map((part) =>
      outlineOf([around(part)], around(part), part[0]?.slot.side ?? 'above'),
    )
  const outlines = (['above', 'below'] as const).flatMap((side) => {
    const slots = layout.slots.filter(
      ({ body }) => body.y < (layout.bus?.y ?? 0) === (side === 'above'),
    )
    const own = parts.filter(
      ([first]) => first && slots.includes(first.slot) && !first.slot.set.crowd,
    )
    const row = growBox(union(slots.map(({ box }) => box)), PADDING)
    return own.length > 0 ? outlineOf(own.map(around), row, side) : []
  })
  return outlines.sort((a, b) => b.band.width - a.band.width)
}

/** From the longest to the shortest. A form that begins with “Process group” must fit into the band. */
function namesOf(
  { name, number, shortNames = [] }: Omit<Candidate, 'nodes'>,
  { band }: Outline,
  isJoined: boolean,
): string[] {
  const full = `Process group${number === undefined ? '' : ` ${number}`}: ${name}`
  const fits = isJoined && textWidth(full, TYPE) + 8 <= band.width && !/group/i.test(name)
  const names = [name, ...shortNames]
  const group = `group ${number}`
  const numbered = number === undefined ? [] : [...names.map((each) => `${each} · ${group}`), group]
  return [...(fits ? [full] : []), ...numbered, ...names]
}

/** The name stands in the band, or beside it if a heading is there. Returns false if other texts leave it no room. */
function drawName(
  sketch: Sketch,
  { band }: Outline,
  name: string,
  { tone, name: group }: { readonly tone: Tone; readonly name: string },
  isBeside: boolean,
): boolean {
  const width = textWidth(name, TYPE)
  const slack = Math.max(0, (band.width - width) / 2 - CORNER)
  const aside = (band.width + width) / 2 + PADDING
  const [x, y] = centreOf(band)
  const place = sketch.firstFree(
    (isBeside ? [aside, -aside] : [-slack, 0, slack]).map((shift) =>
      boxAround([clamp(x + shift, width / 2 + 3, sketch.width - width / 2 - 3), y], width, TYPE),
    ),
  )
  if (!place) return false
  if (isBeside || width > band.width - 6) sketch.rect(growBox(place, 3), { fill: fillOf(tone) })
  // The form of the name depends on the room, so a highlight needs one that does not.
  const alias = `Process group: ${group}`
  sketch.text(centreOf(place), name, {
    size: TYPE,
    bold: true,
    anchor: 'middle',
    ink: inkOf(tone),
    alias,
  })
  return true
}

export function drawGroups(sketch: Sketch, moment: Moment, layout: StageLayout): void {
  const matchers = (layout.plan.groups ?? []).map(identityMatcher)
  const groups = candidatesOf(moment).flatMap(
    ({ name, number, shortNames, formerName = name, tone = 'group', nodes }) => {
      const all = [...layout.machines.values()].filter(({ node }) => nodes.includes(node))
      const members = all.filter(
        ({ node }) => !hasLeftOutline(moment.model, name, node, moment.prefix),
      )
      const hasHeading = layout.plan.machines.some(({ label }) => label === name)
      const matches = hasHeading ? [] : moment.highlights.of(name)
      if (members.length > 0 && matchers.some((isNamed) => isNamed(name) || isNamed(formerName)))
        return {
          name,
          number,
          shortNames,
          tone,
          members,
          matches,
          outlines: outlinesOf(layout, members),
        }
      // A group that has neither an outline nor a heading can still be highlighted.
      for (const part of matches.length > 0 ? clusters(layout, members[0] ? members : all) : [])
        sketch.highlight(around(part), matches, CORNER)
      return []
    },
  )
  // All fills come first, so that groups which share a machine keep their edges and names.
  for (const { outlines, tone } of groups)
    for (const { path } of outlines) sketch.path(path, { fill: fillOf(tone) })
  for (const { outlines, matches, members, tone } of groups) {
    const paint =
      matches.length > 0 ? { stroke: 'ink', weight: 3 } : { stroke: TONES[tone].stroke, weight: 2 }
    const inCrowds = members
      .filter(({ slot }) => layout.bus && slot.set.crowd)
      .map(({ box }) => growBox(box, 2))
    for (const { path } of outlines) sketch.path(path, paint)
    for (const box of inCrowds) sketch.rect(box, { ...paint, fill: fillOf(tone) })
    for (const box of matches.length > 0 ? [...outlines.map((each) => each.box), ...inCrowds] : [])
      sketch.highlights.push({ matches, box })
  }
  for (const group of groups) {
    const { name, number, members, outlines } = group
    const isJoined = moment.model.processGroups.length > 0
    let isNamed = false
    for (const outline of outlines) {
      const names = namesOf(group, outline, isJoined)
      const draw = (text: string, isBeside: boolean): boolean =>
        drawName(sketch, outline, text, group, isBeside)
      // A further outline repeats the name only if its band has room for it.
      if (isNamed)
        names.some(
          (text) =>
            text.includes(name) && textWidth(text, TYPE) <= outline.band.width && draw(text, false),
        )
      else isNamed = names.some((text) => draw(text, false) || draw(text, true))
    }
    if (number !== undefined) sketch.say(`${name} is the process group ${number}`)
    sketch.say(`${name}: ${members.map(({ node }) => node.name).join(', ')}`)
  }
}
