/** Undoes the rewriting of links by mail filters and learning platforms. */
import { base64urlnopad } from '@scure/base'
import { strFromU8 } from 'fflate'

const RUN_LENGTHS = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_'

const FILTERS_MAX = 8

/** Undoes one round of percent-encoding, but produces no delimiter, quotation mark or space. */
const decodedOnce = (url: string): string =>
  url.replace(/%([2-7][\da-f])/gi, (all, hex: string) => {
    const character = String.fromCharCode(Number.parseInt(hex, 16))
    return /[\s,;|"<>]/.test(character) ? all : character
  })

/** Proofpoint's version 2 writes `-` for `%` and `_` for `/`. */
const fromVersion2 = (_: string, url: string): string =>
  decodedOnce(url.replaceAll('-', '%').replaceAll('_', '/'))

/** Version 3 moves characters to a list after the address, and leaves `*` for one of them or `**A` for a run. */
function fromVersion3(wrapped: string, url: string, list: string): string {
  try {
    const moved = [...strFromU8(base64urlnopad.decode(list))]
    return url.replace(/\*\*([\w-])|\*/g, (_all, run?: string) =>
      moved.splice(0, run ? RUN_LENGTHS.indexOf(run) + 2 : 1).join(''),
    )
  } catch {
    // One student's damaged link must not stop the marking of the others.
    return wrapped
  }
}

/** Only the characters of links, because a quotation mark or delimiter would change the table. */
function fromEntity(entity: string, code: string): string {
  const character = String.fromCharCode(Number(`0${code}`))
  return '#=@!*:$~/'.includes(character) ? character : entity
}

export function withoutFilters(input: string): string {
  let text = input.replace(/&#(x[\da-f]{2}|\d{2,3});/gi, fromEntity)
  // Mail may pass several filters, in any order.
  for (let round = 0, before = ''; round < FILTERS_MAX && text !== before; round++) {
    before = text
    text = text
      .replace(/(?<==)https?%(?:25)*3A[^\s&,;|"<>]+/gi, decodedOnce)
      .replace(/https:\/\/urldefense\.[\w.]+\/v2\/url\?u=([\w.-]+)/g, fromVersion2)
      .replace(
        /https:\/\/urldefense\.[\w.]+\/v3\/__([^\s;]{1,50000}?)__(?:;|%3[Bb])([\w-]*)=*!/g,
        fromVersion3,
      )
  }
  return text
}
