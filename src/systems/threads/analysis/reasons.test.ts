import {
  decides,
  statedReason,
  stays,
  testReasons,
} from '../../../testing/experiments/experiment-text.ts'

testReasons('four-notations', [
  [['129.47ms:reboot:M'], { processors: 2 }, /again/, /has saved nothing/],
  [{ notation: 'algol68' }, {}, /Context switches:/, /semaphores count the buffer’s items/],
  [
    ['6.31ms:reboot:M'],
    {},
    /The threads compute the sum of 1 to 6 correctly/,
    /loses the partial sum.*begins the sum again/s,
  ],
  [
    ['9ms:reboot:M'],
    { waitingTest: 'if' },
    stays(/The sum comes out as 15 instead of 21/),
    /M begins the sum again/,
    statedReason(/does not test the buffer again/),
  ],
  [{ waitingTest: 'if' }, {}, /instead of 21/, /does not test the buffer again/],
  [['5ms:crash:M'], {}, /sum is lost/, decides('M', 'loses the partial sum')],
])

testReasons('semaphores-and-threads', [
  [
    ['80.071862ms:reboot:S'],
    { clients: 3, cpuMs: 6, requests: 1, threads: 1, timeSliceMs: 50 },
    /C3 reads b3/,
    /its crash erased its record of the first copy/,
  ],
  [{ semaphores: 'off' }, {}, /overwrites another thread’s cache entry/, /no semaphore kept/],
  [{ forgetAt: 2 }, {}, /C3’s read of b3 waits for the server/, /without calling V/],
])

testReasons('four-notations', [
  [
    { producers: 3 },
    { waitingTest: 'if' },
    /correctly/,
    statedReason(/gets away with IF in this run, because no other thread happens to take the item/),
  ],
])
