/** Invariants of commands and devices. */

import { type Checker, hostsNamedIn, livenessCheck } from '../../../simulation/checks/api.ts'

export const commandsEnd = livenessCheck({
  id: 'commands-end',
  label: 'every command ends',
  says: 'Every command of a surviving shell finishes or reports an error.',
  // While other users work, the page cuts the run off anywhere, even in the middle of `sleep 60`.
  deadlineMs: ({ setup }) => Math.max(30_000, (setup.otherUsers?.untilNs ?? 0) / 1e6),
  track(context, operations) {
    context.on('commandBegun', (at) =>
      operations.begin([at.entity, at.command], at, { what: `“${at.line}”` }),
    )
    context.on('commandEnded', ({ entity, command }) => operations.finish([entity, command]))
  },
})

export const noAddressInProgram: Checker = {
  id: 'no-address-in-program',
  label: 'no command names a host',
  says: 'No command line contains the name of a machine.',
  start(context, verdict) {
    context.on('commandBegun', ({ line, index }) => {
      const [host] = hostsNamedIn(line, context.setup)
      verdict.exercised()
      if (host) verdict.broken(`“${line}” names the host ${host}.`, index)
    })
  },
}

export const printedOnce: Checker = {
  id: 'printed-once',
  label: 'no job is printed twice',
  says: 'A device starts each print job at most once, even across a reboot.',
  start(context, verdict) {
    const started = new Set<string>()
    context.on('printBegun', ({ entity, ticket, file, index }) => {
      const key = `${context.parentOf(entity)} ${ticket}`
      verdict.exercised()
      if (started.has(key)) verdict.broken(`${file} is printed a second time.`, index)
      started.add(key)
    })
  },
}
