/** Conversions between text, bytes and the ASCII that messages and log records carry. */

import { bytesToMarks, markToByte } from '../../../simulation/kernel/api.ts'
import { byteString, bytesOf } from '../../files/model/byte-string.ts'

export function toUtf8(text: string): Uint8Array {
  return bytesOf(
    encodeURIComponent(text).replace(/%(..)/g, (_, hex) =>
      String.fromCharCode(Number.parseInt(hex, 16)),
    ),
  )
}

export function fromUtf8(bytes: Uint8Array): string {
  return decodeURIComponent(
    byteString(bytes).replace(/[%\x80-\xff]/g, (byte) => `%${byte.charCodeAt(0).toString(16)}`),
  )
}

export function marshal(value: unknown): string {
  return JSON.stringify(value).replace(
    /[^ -~]/g,
    (unit) => markToByte(unit) ?? `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`,
  )
}

/** The length of all the strings in a value, before they are encoded. */
export function textLength(value: unknown): number {
  if (typeof value === 'string') return value.length
  const parts = typeof value === 'object' ? Object.values(value ?? {}) : []
  return parts.reduce((sum: number, part) => sum + textLength(part), 0)
}

/** Null if the text is incomplete. */
export function unmarshal<T>(text: string): T | null {
  try {
    return JSON.parse(bytesToMarks(text))
  } catch {
    return null
  }
}

export const linesOf = (text: string): string[] =>
  text === '' ? [] : text.replace(/\n$/, '').split('\n')
export const joinLines = (lines: readonly string[]): string =>
  lines.map((line) => `${line}\n`).join('')
/** Each line keeps its newline, if it has one. */
export const endedLines = (text: string): string[] => text.match(/[^\n]*\n|[^\n]+/g) ?? []
