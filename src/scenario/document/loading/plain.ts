/**
 * The first validation of untrusted input. It makes a copy that has only plain objects, lists, strings, booleans and
 * representable numbers, with no reserved keys and a limited depth, so that later code can traverse it safely.
 */
import { quoteValue, Refusal } from '../refusal.ts'

export const DEPTH_MAX = 32
export const NODES_MAX = 50_000
export const TEXT_MAX = 4_000

/** These fields hold Python, whole or in pieces. Its parser has its own limit. */
const CODE: readonly unknown[] = ['protocol', 'protocolDisplay', 'starter', 'marking', 'changes']
const isCode = (path: readonly (string | number)[]): boolean =>
  CODE.includes(path.findLast((key) => typeof key === 'string'))

export type Plain =
  null | boolean | number | string | readonly Plain[] | { readonly [key: string]: Plain }

/** Names that every JavaScript object has, which a document may therefore not use. */
export function isReservedName(name: string): boolean {
  return name === 'prototype' || name in Object.prototype
}

export function toPlain(input: unknown): Plain {
  let nodes = 0
  const copy = (value: unknown, path: readonly (string | number)[]): Plain => {
    if (++nodes > NODES_MAX) throw new Refusal('', `it has more than ${NODES_MAX} parts`)
    const refuse = (problem: string): never => {
      throw new Refusal(describePath(input, path), problem)
    }
    if (path.length > DEPTH_MAX)
      throw new Refusal('', `it is nested deeper than ${DEPTH_MAX} levels`)
    if (value === null || typeof value === 'boolean') return value
    if (typeof value === 'string')
      return value.length > TEXT_MAX && !isCode(path)
        ? refuse(`a string is longer than ${TEXT_MAX} characters`)
        : value
    if (typeof value === 'number') return numberProblem(value, refuse) ?? value
    if (Array.isArray(value)) return value.map((item, i) => copy(item, [...path, i]))
    if (typeof value !== 'object') return refuse(`a ${typeof value} is not data`)
    const prototype: unknown = Object.getPrototypeOf(value)
    if (prototype !== null && prototype !== Object.prototype) return refuse('not a plain object')
    const fresh: Record<string, Plain> = {}
    for (const key of Object.keys(value)) {
      if (isReservedName(key)) return refuse(`${quoteValue(key)} cannot be a name`)
      const item = (value as Record<string, unknown>)[key]
      if (item !== undefined) fresh[key] = copy(item, [...path, key])
    }
    return fresh
  }
  return copy(input, [])
}

function numberProblem(value: number, refuse: (problem: string) => never): undefined {
  if (Number.isNaN(value)) return refuse('a number is not a number (NaN)')
  if (!Number.isFinite(value)) return refuse('a number is infinite')
  if (Object.is(value, -0)) return refuse('a number is -0; write 0')
  if (Math.abs(value) > Number.MAX_SAFE_INTEGER)
    return refuse(`the number ${value} is too large to represent exactly (2^53 or more)`)
}

/** Formats a path with the document's own names, as in `hosts[1] "F": metre`. */
export function describePath(input: unknown, path: readonly (string | number)[]): string {
  let at: unknown = input
  let place = ''
  let named = false
  for (const key of path) {
    if (named) place += ': '
    else if (typeof key === 'string' && place !== '') place += '.'
    place += typeof key === 'number' ? `[${key}]` : key
    at = own(at, key)
    const name = typeof key === 'number' ? nameOf(at) : undefined
    named = name !== undefined
    if (name !== undefined) place += ` ${quoteValue(name)}`
  }
  return place
}

function own(value: unknown, key: string | number): unknown {
  if (value === null || typeof value !== 'object' || !Object.hasOwn(value, key)) return undefined
  return (value as Record<string | number, unknown>)[key]
}

function nameOf(value: unknown): string | undefined {
  for (const key of ['name', 'id', 'key']) {
    const name = own(value, key)
    if (typeof name === 'string') return name
  }
  return undefined
}
