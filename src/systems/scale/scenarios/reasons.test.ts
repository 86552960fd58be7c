// @slow
import { testReasons } from '../../../testing/experiments/experiment-text.ts'
import { testStated } from '../../../testing/protocols/stated.ts'

const RING = { parameters: { scheme: 'ring' } }
const LWW = { parameters: { merge: 'lww', removal: 'off' } }

testStated('consistent-hashing', [
  [
    '29ms:crash:C',
    RING,
    /No running server has K44 and K49, and D cannot finish joining/,
    /C takes K44 and K49 down with it/,
  ],
  ['40ms:crash:D', RING, /^D /, /deletes K9, because D has confirmed storing it/],
  [
    '40ms:reboot:C',
    { parameters: { scheme: 'modulo' } },
    /has K34 and K54/,
    /starts again with K14, K29.* has forgotten/,
  ],
  ['16.205ms:isolate:N48', { parameters: { fingers: 'off' } }, /without a confirmation from N48/],
  ['', { parameters: { fingers: 'off' } }, /in 7 hops/, /N8 asks N14, because without fingers/],
  [
    '',
    { parameters: { handover: 'off' } },
    /N26 joins without K24/,
    /this variant hands no keys over/,
  ],
])

testStated('eventual-consistency', [
  ['38ms:isolate:C 41.077ms:isolate:B', LWW, /cannot agree across the partition/],
  ['38ms:crash:C', {}, /running replicas hold “tea”, but cannot merge with the crashed C/],
  ['38ms:crash:C 100ms:reboot:C', {}, /The replicas agree on “tea, eggs”/],
  ['', LWW, /The replicas agree, but the tea is lost/, /the later timestamp/],
])

testStated('global-names', [
  ['14ms:crash:tech', {}, /www.tech.edu, because the only server of its zone is down/],
  ['', { parameters: { expiry: 'off' } }, /the old address/, /never lets an entry expire/],
  ['', { parameters: { resolution: 'recursive' } }, /gets the address/, /no referrals to cache/],
  [
    '0ns:lose:client/query.1',
    {},
    /the old address of www.uni.edu/,
    /TTL of 10.0.1.1 has not run out/,
  ],
  [
    '13.237ms:crash:edu',
    { parameters: { resolution: 'recursive' } },
    /no address for www.tech.edu/,
    /client asks again/,
  ],
  [
    '',
    { parameters: { ttl: '0' } },
    /gets the address 10.0.1.9/,
    /no valid address for www.uni.edu/,
  ],
])

testReasons('consistent-hashing', [
  [['500us:crash:N56'], {}, /^No running server has K54, and N26 cannot finish joining$/],
])
