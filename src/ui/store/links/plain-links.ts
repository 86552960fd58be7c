/** The links that the gallery needs. They do without the link decoder, which is not in the first load. */

import type { ScenarioDocument } from '../../../scenario/document/document.ts'
import type { Challenge } from '../../../scenario/document/schema/challenge-schema.ts'
import { formatPreset } from '../../../sharing/links/preset.ts'
import { signLink } from '../../../sharing/links/signed.ts'

export const EDITOR_LINK = '#editor'
export const PROTOCOL_LINK = '#protocol'
export const SYLLABUS_LINK = '#syllabus'

const COURSE = '#course'
export const COURSE_END = 'end'
/** A page of the short course, or else its list of lessons. */
export const courseLink = (page = ''): string => (page === '' ? COURSE : `${COURSE}/${page}`)
/** Null when the address is not the course's. */
export const coursePageIn = (hash: string): string | null =>
  hash.split('/')[0] === COURSE ? hash.slice(COURSE.length + 1) : null

const MARK = '#mark'
/** The marking page, with the teacher's link (`#s=…`) filled in. */
export const markLink = (link = ''): string => MARK + link.replace('#', '?')
/** Null when the address is not the marking page's. */
export function markedLinkIn(hash: string): string | null {
  return hash.split('?')[0] === MARK ? hash.slice(MARK.length).replace('?', '#') : null
}

const LAB = '#lab'
export function labLink(query = ''): string {
  return query === '' ? LAB : `${LAB}?${query}`
}
/** The lab's query in an address; null if the address is not the lab's. */
export function labQueryIn(hash: string): string | null {
  if (hash === LAB) return ''
  return hash.startsWith(`${LAB}?`) ? hash.slice(LAB.length + 1) : null
}

/** The link that opens a scenario, or one of its challenges, at the start. */
export function linkTo(
  { id, revision }: Pick<ScenarioDocument, 'id' | 'revision'>,
  challenge?: Pick<Challenge, 'id' | 'set' | 'seed'>,
): string {
  const set = Object.entries(challenge?.set ?? {}).sort(([one], [other]) => (one < other ? -1 : 1))
  const seed = challenge?.seed ?? 1
  const raw = {
    scenario: `${id}@${revision}`,
    switches: Object.fromEntries(set),
    ...(seed === 1 ? {} : { seed }),
    t: '0',
  }
  return signLink(`p.${formatPreset(challenge ? { ...raw, challenge: challenge.id } : raw)}`)
}

/** The link that leads straight into a scenario's Sandbox, however its author has set that up. */
export const linkToSandbox = ({
  id,
  revision,
}: Pick<ScenarioDocument, 'id' | 'revision'>): string =>
  signLink(`p.${formatPreset({ scenario: `${id}@${revision}`, place: 'sandbox' })}`)

/** The link that draws a new round of a lesson's practice. */
export const linkToPractice = ({
  id,
  revision,
}: Pick<ScenarioDocument, 'id' | 'revision'>): string =>
  signLink(`p.${formatPreset({ scenario: `${id}@${revision}`, practice: 'new' })}`)

/** The link to a step of a library lesson, as that step is today. Further fields may open its answer or a parameter's card. */
export const linkToStep = (
  { id, revision }: Pick<ScenarioDocument, 'id' | 'revision'>,
  step: string,
  further: Parameters<typeof formatPreset>[0] = {},
): string =>
  signLink(`p.${formatPreset({ scenario: `${id}@${revision}`, page: step, ...further })}`)

/** A guess at the scenario of a link, good enough to prefetch its document. */
export function scenarioIn(hash: string): string {
  return /^#s=\d+p\.([\w-]+)@/.exec(hash)?.[1] ?? ''
}

/** Whether a link names only a lesson's start, or a page without a question. Any other link may set a task. */
export const opensReading = (hash: string): boolean =>
  /^#s=\d+p\.[\w-]+@\d+!(t=0|page=[\w-]+)\.\w+$/.test(hash)
