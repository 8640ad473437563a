// A state as the fragment of an address: what differs from the defaults, packed and compressed.
//
// fflate, not the browser's CompressionStream: that one answers later, and the page would first show the example, and
// write addresses out of turn.
import { deflateSync, inflateSync, strFromU8, strToU8 } from "fflate";
import { pack, unpack, type Json } from "./packed.js";

export type Fields = { [name: string]: Json };

/**
 * The version of links and files. Version 1 was JSON, which begins with a brace. Later versions are encoded alike.
 * `state/migration.ts` converts the fields of versions 1 to 6.
 */
export const VERSION = 8;
const PREFIX = `#${VERSION}.`;

/** What links often hold, so that they need not, the likeliest last. With another text old links do not open. */
const WORDS = strToU8(
  String.raw`Topic: \tTopicId: \tPartitionCount: \tReplicationFactor: \tConfigs: min.insync.replicas=2\n` +
    String.raw`\tTopic: \tPartition: 0\tLeader: 1\tReplicas: 1,2,3\tIsr: 1,2,3\tElr: \tLastKnownElr: \n` +
    '"inControlledShutdown","cordoned","fenced"],[2,[false,true],"grouped","planned","isolated",' +
    '"ap-southeast-1a","us-west-2a","us-east-1a","us-east-1b","us-east-1c","eu-central-1a","eu-west-1a","eu-west-1b",' +
    '"zone-a","zone-b","zone-c"],"dc-1","dc-2"],"a","b","c"],"usw2-az1","euw1-az1","use1-az1","use1-az2","use1-az3"],' +
    '"123123123123123"],[2,["canary","stable"],"122212221222"]],"111111111122222222222222222222",' +
    '"brokers":[1,["id","rack","pod"],[0,0,1,1,1,1,1,1,1,1,1,1,1],[2,[' +
    '{"mode":"cluster","design":{"mode":"design","design":{"pod":"canary","interval":10,"minIsr":2,"broken":[0],' +
    '"brokers":[1,["id","pod"],[0,1,1,1,1,1,1],[2,["stable","canary"],"111222"]],"topic":"orders","partitions":20,' +
    '"replicationFactor":3,"seed":"42","spread":"controller"},"cluster":{"pod":"canary","interval":10,"minIsr":2,' +
    '"broken":[0],"texts":[0],"canary":null,"topic":"","as":"current",' +
    '"plan":{"throttle":"","perBroker":0,"partial":false,"internalTopics":false}},"pinned":null}',
);

/** Bytes that a link is decompressed to at most. */
const MOST_BYTES = 4 << 20;

/** Bytes of the sum that tells a damaged link. */
const SUM = 3;

export function linkOf(state: object): string {
  const text = strToU8(JSON.stringify(pack(JSON.parse(JSON.stringify(state)) as Json)));
  const compressed = deflateSync(text, { level: 9, dictionary: WORDS });
  const bytes = new Uint8Array(SUM + compressed.length);
  bytes.set(sumOf(text));
  bytes.set(compressed, SUM);
  const base64 = btoa(strFromU8(bytes, true));
  return PREFIX + base64.replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
}

/** The fields that a link has, in either form; throws where it is damaged. */
export function fieldsOf(fragment: string): Fields {
  const version = Number(/^#(\d+)\./.exec(fragment)?.[1] ?? 1);
  if (version > VERSION) throw new Error("it was made by a newer version of the calculator");
  const value = version > 1 ? unpack(JSON.parse(textOf(fragment))) : JSON.parse(decoded(fragment));
  if (typeof value !== "object" || value === null || Array.isArray(value)) {
    throw new Error("it contains no calculator state");
  }
  return value as Fields;
}

function textOf(fragment: string): string {
  const damaged = new Error("it is truncated or corrupt");
  let bytes: Uint8Array;
  let text: Uint8Array;
  try {
    const base64 = fragment
      .slice(fragment.indexOf(".") + 1)
      .replaceAll("-", "+")
      .replaceAll("_", "/");
    bytes = strToU8(atob(base64), true);
    // With a buffer of its own it writes no further than that.
    if (bytes.length <= SUM) throw damaged;
    text = inflateSync(bytes.subarray(SUM), { out: new Uint8Array(MOST_BYTES + 1), dictionary: WORDS });
  } catch {
    throw damaged;
  }
  if (text.length > MOST_BYTES) throw new Error("it is too large");
  if (sumOf(text).some((byte, at) => byte !== bytes[at])) throw damaged;
  return strFromU8(text);
}

function decoded(fragment: string): string {
  if (!/^#(%7B|%5B|[{[])/i.test(fragment)) throw new Error("it is not a calculator link");
  return decodeURIComponent(fragment.slice(1));
}

/** The first bytes of FNV-1a. */
function sumOf(bytes: Uint8Array): number[] {
  let sum = 0x811c9dc5;
  for (const byte of bytes) sum = Math.imul(sum ^ byte, 0x01000193);
  return Array.from({ length: SUM }, (_, at) => (sum >>> (8 * at)) & 0xff);
}
