/**
 * The link format: `#s=<version><codec>.<payload>.<checksum>`. Links are untrusted input. Damage by a mail program is
 * repaired only if the checksum confirms the repair.
 */
import { cached } from '../../base/cached.ts'
import { type Plain, toPlain } from '../../scenario/document/loading/plain.ts'
import {
  MAY_BE_NEWER,
  NEWER_VERSION,
  orRefused,
  Refusal,
  UNKNOWN_FIELD,
} from '../../scenario/document/refusal.ts'
import { upgradeFields, VERSION, versionFor } from '../upgrade/link-fields.ts'
import { CHECKSUM, checksum } from './encoding.ts'
import type { LecturePart } from './lecture.ts'
import type { Carrier } from './payloads.ts'
import { formatPreset, parsePreset } from './preset.ts'
import { fromRaw, isPacked, type Raw, toRaw } from './raw.ts'
import { signLink } from './signed.ts'
import type { LinkState } from './state.ts'

/** Longer links are refused unread; beyond this the page offers a file. */
export const LINK_CHARS_MAX = 24 * 1024
/** The limit for links that this page wrote itself, which may hold a whole file and must survive a reload. */
const OWN_LINK_CHARS_MAX = 1024 * 1024

/** Whether the browser's history shows that this page wrote the link. */
export type Author = 'anybody' | 'ourselves'

export type DecodedLink =
  | { readonly ok: true; readonly state: LinkState }
  | { readonly ok: false; readonly sentence: string }

/** `p`: a library scenario and its changes. `d`: deflated, with a document, an annotation, a lecture or a title. */
const CODECS = { p: true, d: true }

/** Stands for an annotation or a scenario that the lecture's part on screen holds already. */
const AS_IN_PART = { asInPart: true }

const statesOf = cached((carrier: Carrier) =>
  cached((part: LecturePart): LinkState | undefined => {
    const decoded = decodeWith(carrier, part.link.join(''), 'anybody')
    return decoded?.ok ? decoded.state : undefined
  }),
)

/** Undefined if the part's link cannot be read. */
export const decodePart = (carrier: Carrier, part: LecturePart): LinkState | undefined =>
  statesOf(carrier)(part)

function stateOfPart(carrier: Carrier | null, { lecture }: LinkState): LinkState | undefined {
  const part = lecture?.lessons[lecture.index]
  return carrier && part ? decodePart(carrier, part) : undefined
}

export const isSameText = (a: unknown, b: unknown): boolean =>
  JSON.stringify(a) === JSON.stringify(b)

export function encodeWith(carrier: Carrier | null, state: LinkState): string {
  const packs = isPacked(state) || state.ownScenario !== undefined
  if (packs && !carrier) throw new Error('No encoder is available for a packed link.')
  const { annotation, document } = state
  const part = (annotation ?? document) && stateOfPart(carrier, state)
  // Another annotation is read together with its scenario, so then the link holds both.
  const hasSameSteps = part !== undefined && isSameText(annotation, part.annotation)
  const hasSameFile = document && !state.isLesson && isSameText(document, part?.document)
  const raw = {
    ...toRaw(state),
    ...(hasSameSteps && annotation && { annotation: AS_IN_PART }),
    ...(hasSameSteps && hasSameFile && { document: AS_IN_PART }),
  }
  return signLink(
    packs && carrier ? `d.${carrier.format(raw)}` : `p.${formatPreset(raw)}`,
    versionFor(raw),
  )
}

/** Returns null if the link is packed and no carrier has been loaded yet. */
export function decodeWith(
  carrier: Carrier | null,
  text: string,
  author: Author,
): DecodedLink | null {
  const decoded = orRefused(() => ({ ok: true, state: decode(carrier, text, author) }) as const)
  if (decoded.ok) return decoded.state && { ok: true, state: decoded.state }
  const { sentence } = decoded
  // An error about one field is a fragment that starts with the field's name, so it needs a prefix.
  const whole = /^[A-Z].*\.$/s.test(sentence)
    ? sentence
    : `This link cannot be opened: ${sentence}.`
  return { ok: false, sentence: whole.includes(UNKNOWN_FIELD) ? `${whole} ${MAY_BE_NEWER}` : whole }
}

function decode(carrier: Carrier | null, text: string, author: Author): LinkState | null {
  const isOwn = author === 'ourselves'
  const { version, codec, payload } = readEnvelope(
    text,
    isOwn ? OWN_LINK_CHARS_MAX : LINK_CHARS_MAX,
  )
  if (codec === 'd' && !carrier) return null
  const read = codec === 'd' ? carrier?.parse(payload, isOwn) : parsePreset(payload)
  const raw = toPlain(read) as Plain
  if (typeof raw !== 'object' || raw === null || Array.isArray(raw))
    throw new Refusal('', 'it contains no run')
  const inPart = (['annotation', 'document'] as const).filter((key) =>
    isSameText((raw as Raw)[key], AS_IN_PART),
  )
  const written = Object.entries(raw).filter(([key]) => !inPart.some((each) => each === key))
  const { raw: current, ignored } = upgradeFields(Object.fromEntries(written), version)
  const state = fromRaw(current, (parts, inputs) => carrier?.load(parts, inputs, isOwn) ?? {})
  ignored.push(...(state.ignored ?? []))
  const taken = inPart.map((key) => {
    const value = stateOfPart(carrier, state)?.[key]
    if (!value) throw new Refusal('its lecture', 'lacks the lesson that the link shows')
    return [key, value]
  })
  return { ...state, ...Object.fromEntries(taken), ...(ignored.length > 0 && { ignored }) }
}

/** The link in a text, if its checksum is right. Its content is not read. */
export function intactLink(text: string): string | null {
  for (const reading of candidateBodies(text.slice(0, 3 * LINK_CHARS_MAX))) {
    const body = upToChecksum(reading.slice(0, LINK_CHARS_MAX))
    if (body.at(-7) === '.' && checksum(body.slice(0, -7)) === body.slice(-6)) return `#s=${body}`
  }
  return null
}

interface Envelope {
  readonly version: number
  readonly codec: keyof typeof CODECS
  readonly payload: string
}

function readEnvelope(text: string, limit: number): Envelope {
  let first: Envelope | Refusal | undefined
  // Percent-encoding may triple a link's length.
  for (const body of candidateBodies(text.slice(0, 3 * limit))) {
    const envelope = parseEnvelope(upToChecksum(body.slice(0, limit - '#s='.length)))
    if (!(envelope instanceof Refusal)) return envelope
    first ??= envelope
  }
  if (text.length > limit)
    throw new Refusal(
      '',
      `This link is longer than ${LINK_CHARS_MAX / 1024} KB. Ask for a file instead.`,
    )
  throw (
    first ??
    new Refusal('', 'This address is not a link to a run: one begins with #s= and a number.')
  )
}

/** A link ends at its checksum, whatever text follows. */
function upToChecksum(body: string): string {
  for (const { 0: tail, index } of body.matchAll(/\.[0-9a-z]{6}/g))
    if (checksum(body.slice(0, index)) === tail.slice(1)) return body.slice(0, index + tail.length)
  return body
}

function parseEnvelope(body: string): Envelope | Refusal {
  const head = /^(\d{1,4})([a-z])(?:\.|$)/.exec(body)
  if (!head) return new Refusal('', 'This address is not a link to a run.')
  const version = Number(head[1])
  if (version > VERSION)
    return new Refusal(
      '',
      `This link was made by ${NEWER_VERSION} (its version is ${version}, this one reads up to ${VERSION}).`,
    )
  const codec = head[2] as string
  if (!Object.hasOwn(CODECS, codec))
    return new Refusal('', `it uses an unknown encoding (${codec})`)
  const dot = body.lastIndexOf('.')
  const sum = body.slice(dot + 1)
  const summed = body.slice(0, dot)
  if (!CHECKSUM.test(sum) || summed.length <= head[0].length) return truncated()
  const right = checksum(summed)
  if (right !== sum) return right.slice(4) === sum.slice(4) ? corrupted() : truncated()
  return { version, codec: codec as keyof typeof CODECS, payload: summed.slice(head[0].length) }
}

// Created on demand: capturing a stack trace at load time would make the browser parse the page's code again.
const truncated = (): Refusal =>
  new Refusal('', 'This link is incomplete: part of it is missing. Copy all of it.')
const corrupted = (): Refusal =>
  new Refusal('', 'This link is corrupted: a character in it is wrong. Copy it again.')

/**
 * The possible link bodies in pasted text, which may be wrapped, quoted-printable, quoted in a reply or followed by
 * other words.
 */
function candidateBodies(text: string): readonly string[] {
  const variants = [
    text,
    text.replace(/\r?\n[> \t]+/g, ''),
    text.replace(/=\r?\n/g, '').replaceAll('=3D', '='),
    /#s=\S+/.exec(text)?.[0] ?? '',
  ]
  const bodies = new Set<string>()
  for (const variant of variants) {
    const joined = decodePercent(variant).replace(/[^!-~]+/g, '')
    const start = /#s=(?=\d)/.exec(joined) ?? /(?:^|#|\/|\?|&)s=/.exec(joined)
    const body = start ? joined.slice(start.index + start[0].length) : ''
    if (body !== '') bodies.add(body.replace(/[^0-9A-Za-z]+$/, ''))
  }
  return [...bodies]
}

/**
 * Decodes `%3D` and `%253D`. Links are ASCII, so other bytes are dropped: they are the direction marks that chat
 * programs insert.
 */
function decodePercent(text: string): string {
  let now = text
  for (let round = 0; round < 3 && now.includes('%'); round++)
    now = now.replace(/%([0-9A-Fa-f]{2})/g, (_, hex: string) => {
      const code = Number.parseInt(hex, 16)
      return code < 0x80 ? String.fromCharCode(code) : ''
    })
  return now
}
