import { ENTITY, type KindTable, NUMBER, STRING } from '../../trace/kind-table.ts'

export const records = {
  conversationKey: [2100, 'point', 'message', NUMBER, STRING], // entity process that creates or learns the key; a conversation; b string: key
  secureBytes: [2101, 'point', 'packet', NUMBER, STRING], // entity process; b string: the body that it sends
  secureAuthored: [2102, 'point', 'message', NUMBER, STRING], // entity process that holds the key; a conversation; b string: call or result
  secureAccepted: [2103, 'point', 'message', NUMBER, STRING], // entity process; a conversation; b string: call or result
  secureRejected: [2104, 'point', 'message', NUMBER, STRING], // entity process; a conversation; b string: why
  overheard: [2105, 'point', 'message', NUMBER, STRING], // entity process; b string: what it can read
  attackTried: [2106, 'point', 'message', NUMBER, STRING], // entity process; a attempt; b string: attack
  capabilityIssued: [2110, 'point', 'message', NUMBER, STRING], // entity process, the server; a rights of the parent; b string: port, object, rights and check
  capabilityHeld: [2111, 'point', 'message', NUMBER, STRING], // entity process that was given it; b string: capability
  capabilityPresented: [2112, 'point', 'message', ENTITY, STRING], // entity process, the server; a entity: client; b string: capability, then the expected check
  capabilityAccepted: [2113, 'point', 'message', ENTITY, STRING], // entity process, the server; a entity: client; b string: capability
  capabilityRefused: [2114, 'point', 'message', ENTITY, STRING], // entity process, the server; a entity: client; b string: why
  objectStored: [2115, 'point', 'message'], // entity process, the server; a object; b its value
  requestStolen: [2116, 'point', 'message', ENTITY], // entity process, the impostor; a entity: client
} as const satisfies KindTable
