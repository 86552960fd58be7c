import type { Checker } from '../../../simulation/checks/api.ts'

export const bytesNeverChange: Checker = {
  id: 'bytes-never-change',
  label: 'same identifier, same bytes',
  says: 'An identifier always refers to the same bytes, on every machine.',
  start(context, verdict) {
    const digests = new Map<string, number>()
    context.on('versionPart', ({ entity, version, part, digest, index }) => {
      const known = digests.get(`${version} ${part}`)
      digests.set(`${version} ${part}`, digest)
      if (known === undefined) return
      verdict.exercised()
      if (known === digest) return

      verdict.broken(
        `${context.nameOf(entity)} has different bytes in part ${part + 1} of a version than it had before.`,
        index,
      )
    })
  },
}
