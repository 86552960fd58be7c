/** Loads and validates a scenario from untrusted input. */

import { type UpgradedScenario, upgradeScenario } from '../../upgrade/scenario.ts'
import { bindDocument } from '../binding/bind.ts'
import { DOCUMENT_BYTES_MAX } from '../limits.ts'
import { withOwnChecks, withOwnNames } from '../own-checks.ts'
import { withAllMachines, withProtocol, withProtocolDefaults } from '../protocol.ts'
import { orRefused, Refusal, type Refused } from '../refusal.ts'
import { parseWithSchema } from '../schema/parse-with-schema.ts'
import { documentSchema } from '../schema/schema.ts'
import { type Known, validateDocument } from '../validate/validate.ts'
import {
  looksLikePython,
  looksLikeYaml,
  notJson,
  protocolFile,
  withoutFence,
} from './input-file.ts'
import { parseJson } from './json.ts'
import { type Plain, toPlain } from './plain.ts'

export type Load = ({ readonly ok: true } & UpgradedScenario) | Refused

/** The most machines that a document may have, by its source. */
export const HOST_LIMITS = { link: 64, file: 256, library: 1024 } as const

function dataOf(text: string): unknown {
  if (looksLikePython(text)) return protocolFile(text)
  // Some editors begin a file with a byte order mark.
  return parseJson(withoutFence(text.replace(/^\ufeff/, '')))
}

/** `input` is JSON or Python text, or what was parsed already. The document is fresh: it shares nothing with the input. */
export function loadDocument(
  input: unknown,
  limits: { readonly hosts: number },
  known: Known = {},
): Load {
  const load = orRefused(() => {
    if (typeof input === 'string' && input.length > DOCUMENT_BYTES_MAX)
      throw new Refusal('', `The document is longer than ${DOCUMENT_BYTES_MAX / 1024} KB.`)
    if (typeof input === 'string' && looksLikeYaml(input)) throw new Refusal('', notJson('YAML'))
    const data = typeof input === 'string' ? dataOf(input) : input
    const plain = toPlain(data)
    if (plain === null || typeof plain !== 'object' || Array.isArray(plain))
      throw new Refusal('', 'a scenario is one object, which begins with {')
    const upgraded = upgradeScenario(plain as Record<string, Plain>, (fields) =>
      parseWithSchema(documentSchema, withProtocol(fields)),
    )
    const document = withOwnChecks(withProtocolDefaults(upgraded.document))
    validateDocument(withAllMachines(document), withOwnNames(document, known), limits.hosts)
    return { ok: true, ...upgraded, document } as const
  })
  if (!load.ok) return load
  const bind = bindDocument(load.document)
  return bind.ok ? load : bind
}
