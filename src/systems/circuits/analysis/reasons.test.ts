import { statedReason, testReasons } from '../../../testing/experiments/experiment-text.ts'

testReasons('circuit-or-messages', [
  [
    ['0ms:lose:A.writer/link1/DATA.1'],
    {},
    'B reception: done',
    /B holds back #[2-4], because #1 is missing/,
  ],
  [
    ['60ms:reboot:B'],
    { workload: 'remote-login' },
    'A transfer: failed',
    /A aborts the connection, because RESET/,
  ],
  [
    ['60ms:crash:A'],
    { workload: 'remote-login', keepalive: 'off' },
    'B reception: waiting',
    /without keepalive/,
  ],
  [
    ['4.849499ms:isolate:A'],
    {},
    'B reception: failed, gets 1,550 bytes, then an error',
    /none of its retransmissions has been acknowledged/,
  ],
  [
    ['2.820666ms:lose:A.writer/link1/ACK.1'],
    { transport: 'message', workload: 'question-and-answer' },
    'B reception: failed',
    statedReason(/A sends no further ACK, because its program has already ended/),
  ],
  [
    ['0ms:lose:B.reader/link1/ACK.2'],
    { bufferPackets: 3, packetBytes: 256, readBytes: 700, sleepMs: 8 },
    'A transfer: done',
    /PROBE, because the update that reopens its window/,
  ],
])
