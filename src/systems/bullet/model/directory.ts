/** The servers of a directory and their couriers: program definitions. */
import { arg, defineProgram, NO_PROCESS } from '../../../simulation/kernel/api.ts'
import { courier } from './directory/courier.ts'
import { directoryServer } from './directory/server.ts'

export const directoryProgram = defineProgram({
  name: 'directory',
  args: {
    servers: arg.processes('both servers, or the only one'),
    names: arg.number('names that there may be', 4),
    compares: arg.flag(
      'whether a name is swapped only if it still refers to the version that its editor read',
      'on',
    ),
    keepsPending: arg.flag(
      'for mutation tests: whether a swap is not compared again after catching up',
      'off',
    ),
    remembers: arg.flag(
      'off is a mutant: it refuses a repeated swap that another has followed, as if it had not been made',
      'on',
    ),
    partnerTimeoutSeconds: arg.number('how long a partner may be silent', 30),
    intentions: arg.oneOf(
      ['absolute', 'relative'],
      'whether an intention holds the new value or a change to the old one',
      'absolute',
    ),
  },
  create: (args, self) => {
    const servers = args.servers
    const hasPartner = servers.length > 1
    return directoryServer({
      place: Math.max(0, servers.indexOf(self)),
      hasPartner,
      copies: hasPartner ? 2 : 1,
      names: args.names,
      compares: args.compares,
      keepsPending: args.keepsPending,
      forgets: !args.remembers,
      timeoutNs: Math.round(args.partnerTimeoutSeconds * 1e9),
      intentions: args.intentions,
    })
  },
})

export const directoryCourierProgram = defineProgram({
  name: 'directory-courier',
  args: {
    server: arg.process('its directory server'),
    servers: arg.processes('both servers, or the only one'),
  },
  create: (args) => {
    const server = args.server
    const partner = args.servers.find((each) => each !== server)
    return courier(server, partner ?? NO_PROCESS)
  },
})
