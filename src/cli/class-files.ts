/** The files and folders that `sim mark` is given. */
import { readdirSync, statSync } from 'node:fs'
import { join, resolve, sep } from 'node:path'
import { isLitter } from '../many-runs/marking/intake/contents.ts'
import {
  FILE_BYTES_MAX,
  FILES_MAX,
  OverLimit,
  TOO_LARGE,
  TOO_MANY_FILES,
} from '../many-runs/marking/intake/limits.ts'
import { distinctiveOwner } from '../many-runs/marking/intake/platforms.ts'
import type { ListFile } from '../many-runs/marking/intake/zip.ts'
import { Refusal } from '../scenario/document/refusal.ts'
import { BadInput } from '../simulation/engine/assert.ts'
import { accessFile, readBytes } from './file-access.ts'

function refuseToRead(): never {
  throw new Refusal('', 'It is not an ordinary file.')
}

export function classFiles(paths: readonly string[]): ListFile[] {
  const files: ListFile[] = []
  let left = FILE_BYTES_MAX
  const read = (path: string): Uint8Array => {
    // A pipe has no size.
    const size = statSync(path).size || left
    const bytes = readBytes(path, Math.min(size, left) + 1)
    if (!bytes) throw new OverLimit(TOO_LARGE)
    left -= bytes.length
    return bytes
  }
  const add = (path: string, name: string): void => {
    if (files.length >= FILES_MAX) throw new BadInput(TOO_MANY_FILES)
    if (!accessFile(path, 'read', () => statSync(path).isDirectory()))
      return void files.push({ path: name, read: () => read(path) })
    const entries = accessFile(path, 'read', () => readdirSync(path, { withFileTypes: true }))
    if (entries.length === 0) files.push({ path: `${name}/`, read: refuseToRead })
    for (const each of entries.sort((a, b) => (a.name < b.name ? -1 : 1))) {
      const inner = `${name}/${each.name}`
      // Symbolic links are not followed, because a student's may lead anywhere.
      if ((each.isFile() || each.isDirectory()) && !isLitter(each.name))
        add(join(path, each.name), inner)
      else files.push({ path: inner, read: refuseToRead })
    }
  }
  // The folders above all arguments say nothing about the students, but the last may be a student's own.
  const parts = paths.map((path) => resolve(path).split(sep))
  let shared = 0
  while (parts.every((its) => shared < its.length - 2 && its[shared] === parts[0]?.[shared]))
    shared++
  const isNamed = parts.some(
    (its) => distinctiveOwner([its[shared] ?? '']) || its[shared] !== parts[0]?.[shared],
  )
  for (const [i, path] of paths.entries())
    add(path, parts[i]?.slice(isNamed ? shared : shared + 1).join('/') ?? '')
  return files
}
