import { testReasons } from '../../../testing/experiments/experiment-text.ts'

testReasons('byzantine-generals', [
  [{ n: 3 }, {}, /RETREAT against a loyal commander/, /1 of 2 orders/],
  [
    ['1ms:crash:G1'],
    {},
    /Every correct lieutenant decides RETREAT/,
    /missing order counts as RETREAT/,
  ],
  [{ algorithm: 'sm' }, { n: 3 }, /decides ATTACK/, /signatures do not match/],
])
