/** Sites of a token list: program definitions. */

import { type Arguments, arg, defineProgram, fromMs } from '../../../simulation/kernel/api.ts'
import { OLD_HISTORY_ARG, type Schedule } from './ordering/peer.ts'
import type { TokenOptions } from './token-site/options.ts'
import { tokenSite } from './token-site/token-site.ts'

const NAMES = 'ABCDEFGHIJKLMNOPQRSTUVWXYZ'

/**
 * The sites broadcast in turn, the second first, so that no message is acknowledged by its own source while all goes
 * well; the first site may have one more, before all others.
 */
function scheduleOf(args: Arguments<typeof SITE_ARGS>, me: number, sites: number): Schedule {
  const letters = args.letters
  const turn = (me + sites - 1) % sites
  const count = Math.max(0, Math.ceil((letters - turn) / sites))
  const everyNs = Math.round(1e9 / args.perSecond)
  const startNs = fromMs(args.startMs) + turn * everyNs
  const texts = Array.from({ length: count }, (_, i) => `${NAMES[me % NAMES.length]}${i + 1}`)
  if (me !== 0 || args.firstLetter === 0)
    return { texts, bytes: args.bytes, startNs, everyNs: everyNs * sites }
  return {
    texts: ['X1'],
    bytes: args.bytes,
    startNs: fromMs(args.firstMs),
    everyNs,
  }
}

const SITE_ARGS = {
  group: arg.process('the group to join'),
  sites: arg.processes('all sites, the first of them with the token'),
  resilience: arg.number('times that the token is passed on before a message is delivered', 1),
  delivery: arg.oneOf(
    ['resilient', 'at-once'],
    'delivers what enough sites hold, or at once',
    'resilient',
  ),
  tokenGuard: arg.oneOf(
    ['complete', 'unchecked'],
    'with which history the token is taken',
    'complete',
  ),
  majority: arg.oneOf(['required', 'not-required'], 'whether a new list needs one', 'required'),
  newTokenSite: arg.oneOf(
    ['longest-history', 'caller'],
    'who has the token of a new list',
    'longest-history',
  ),
  oldHistory: OLD_HISTORY_ARG,
  letters: arg.number('messages of all sites together', 10),
  perSecond: arg.number('of them in a second', 100),
  bytes: arg.number('bytes of a message', 64),
  startMs: arg.number('when the first is sent, ms', 20),
  firstLetter: arg.number('messages of the first site, instead of its share: 0 or 1', 0),
  firstMs: arg.number('when that is sent, ms', 5),
  historySize: arg.number('timestamps that a site keeps', 512),
  retryMs: arg.number('retransmission timeout, ms', 50),
  tries: arg.number('times that it is, before a site is suspected', 10),
  confirmMs: arg.number('how long the token site waits for a message, ms', 20),
  tourMs: arg.number('idle time before the token is passed, ms', 1500),
  aliveMs: arg.number('idle time before a site probes the token site, ms', 3000),
  reformMs: arg.number('between two calls for a new list, ms', 50),
}

export const tokenSiteProgram = defineProgram({
  name: 'token-site',
  args: SITE_ARGS,
  create: (args, self) => {
    const sites = args.sites
    const me = sites.indexOf(self)
    const options: TokenOptions = {
      resilience: args.resilience,
      delivery: args.delivery,
      tokenGuard: args.tokenGuard,
      majority: args.majority,
      newTokenSite: args.newTokenSite,
      historySize: args.historySize,
      oldHistory: args.oldHistory,
      retryNs: fromMs(args.retryMs),
      triesMax: args.tries,
      confirmNs: fromMs(args.confirmMs),
      tourNs: fromMs(args.tourMs),
      aliveNs: fromMs(args.aliveMs),
      reformNs: fromMs(args.reformMs),
    }
    return tokenSite(me, sites, args.group, scheduleOf(args, me, sites.length), options)
  },
})
