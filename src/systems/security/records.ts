import { entity, number, point, stored, text } from '../../simulation/trace/declaration.ts'

export const records = {
  conversationKey: point(2100, 'message', 'process that creates or learns the key', {
    conversation: number(),
    key: text(),
  }),
  secureBytes: point(2101, 'packet', 'process', { body: stored(text('as sent'), 'b') }),
  secureAuthored: point(2102, 'message', 'process that holds the key', {
    conversation: number(),
    message: text('call or result'),
  }),
  secureAccepted: point(2103, 'message', 'process', {
    conversation: number(),
    message: text('call or result'),
  }),
  secureRejected: point(2104, 'message', 'process', { conversation: number(), reason: text() }),
  overheard: point(2105, 'message', 'process', { message: stored(text('what it can read'), 'b') }),
  attackTried: point(2106, 'message', 'process', { attempt: number(), attack: text() }),
  capabilityIssued: point(2110, 'message', 'process, the server', {
    parentRights: number(),
    capability: text('port, object, rights and check'),
  }),
  capabilityHeld: point(2111, 'message', 'process that was given it', {
    capability: stored(text(), 'b'),
  }),
  capabilityPresented: point(2112, 'message', 'process, the server', {
    client: entity(),
    capability: text('followed by the expected check'),
  }),
  capabilityAccepted: point(2113, 'message', 'process, the server', {
    client: entity(),
    capability: text(),
  }),
  capabilityRefused: point(2114, 'message', 'process, the server', {
    client: entity(),
    reason: text(),
  }),
  objectStored: point(2115, 'message', 'process, the server', {
    object: number(),
    value: number(),
  }),
  requestStolen: point(2116, 'message', 'process, the impostor', { client: entity() }),
}
