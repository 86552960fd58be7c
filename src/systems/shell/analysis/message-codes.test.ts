import { expect, test } from 'vitest'
import { Result } from '../../../simulation/kernel/api.ts'
import { Request } from '../model/protocol.ts'
import { Code } from './message-codes.ts'

test('the pictures know each message by the code that the programs send', () => {
  expect({ ...Request, ...Result }).toMatchObject(Code)
})
