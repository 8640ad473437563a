// @ts-check
// Sends the low-level requests of @platformatic/kafka over a client's own connections. Its high-level calls cache
// metadata, omit internal topics, and fail if one partition or directory has an error.
import { ClusterError, UNSUPPORTED_VERSION, kafkaError, settled } from "./error.js";
import { apiWithin, call, unsupportedClient } from "./platformatic-internals.js";

/** How many brokers are tried for a request that any broker can answer. */
const ATTEMPTS = 3;

/** The versions of ApiVersions to try. Kafka has known the first since 2.4. */
const FIRST_VERSIONS = [3, 1];

/** @typedef {{ host: string, port: number }} Address */
/** @typedef {(api: any, connection: any) => Promise<any>} Request */

export class Wire {
  /**
   * The brokers that failed to respond. They are not asked again, because each request would wait for its time limit.
   *
   * @type {Map<string, ClusterError>}
   */
  #silent = new Map();
  /** The index of the bootstrap broker that responded last. */
  #attempt = 0;
  /** @type {Map<unknown, Promise<import("./platformatic-internals.js").VersionRange[]>>} */
  #versions = new Map();

  /**
   * @param {object} client
   * @param {import("./client.js").Run} run
   */
  constructor(client, run) {
    this.client = client;
    this.run = run;
  }

  /**
   * Sends a request to a broker, or to any. The response may hold error codes.
   *
   * @param {string} name the name of the API
   * @param {unknown[] | Request} request its arguments, or a function that sends it
   * @param {Address} [broker]
   * @returns {Promise<any>}
   */
  async send(name, request, broker) {
    if (broker) return this.#sendTo(name, request, broker);
    for (let failures = 1; ; failures += 1, this.#attempt += 1) {
      const connect = () => call(this.client, "getBootstrapConnection", (done) => [done, this.#attempt]);
      const response = await settled(this.run(() => this.#exchange(name, request, connect)));
      if (!(response instanceof ClusterError)) return response;
      if (response.code !== "NO_RESPONSE" || failures === ATTEMPTS) throw response;
    }
  }

  /**
   * @param {string} name
   * @param {unknown[] | Request} request
   * @param {Address} broker
   */
  async #sendTo(name, request, { host, port }) {
    const connect = () => call(this.client, "getConnection", (done) => [{ host, port }, done]);
    const response =
      this.#silent.get(`${host}:${port}`) ?? (await settled(this.run(() => this.#exchange(name, request, connect))));
    if (!(response instanceof ClusterError)) return response;
    if (response.code === "NO_RESPONSE") this.#silent.set(`${host}:${port}`, response);
    throw response;
  }

  /**
   * @param {string} name
   * @param {unknown[] | Request} request
   * @param {() => Promise<unknown>} connect
   */
  async #exchange(name, request, connect) {
    try {
      const connection = await connect();
      if (!this.#versions.has(connection)) this.#versions.set(connection, this.#versionsOf(connection));
      const range = (await this.#versions.get(connection))?.find((it) => it.name === name);
      if (!range) throw kafkaError(UNSUPPORTED_VERSION);
      const api = await apiWithin(this.client, range);
      return await (Array.isArray(request) ? api.async(connection, ...request) : request(api, connection));
    } catch (/** @type {any} */ error) {
      if (error?.code === "PLT_KFK_RESPONSE") return error.response;
      // The errors of Node and of the library have a code.
      if (error instanceof TypeError && !("code" in error)) throw unsupportedClient(error.message);
      throw error?.code === "PLT_KFK_UNSUPPORTED_API" ? kafkaError(UNSUPPORTED_VERSION) : error;
    }
  }

  /**
   * Returns the request versions of the broker behind a connection.
   *
   * @param {unknown} connection
   */
  async #versionsOf(connection) {
    for (const maxVersion of FIRST_VERSIONS) {
      const api = await apiWithin(this.client, { name: "ApiVersions", minVersion: 0, maxVersion });
      try {
        return (await api.async(connection, "podstripe", "1")).apiKeys;
      } catch (/** @type {any} */ error) {
        if (error?.code !== "PLT_KFK_RESPONSE") throw error;
      }
    }
    return [];
  }
}

/**
 * Sends version 2 of DescribeCluster, which lists fenced brokers. The library has only earlier ones, so this borrows
 * its writer and reader.
 *
 * @type {Request}
 */
export function describeClusterV2(api, connection) {
  const [BROKERS, VERSION] = [1, 2];
  return new Promise((resolve, reject) => {
    /** @type {(key: number, version: number, payload: () => any) => void} */
    const send = (key, _version, payload) => {
      const writer = payload().constructor.create().appendBoolean(false).appendInt8(BROKERS).appendBoolean(true);
      /** @type {(error: unknown, response: unknown) => void} */
      const done = (error, response) => (error ? reject(error) : resolve(response));
      connection.send(key, VERSION, () => writer.appendTaggedFields(), parseClusterV2, true, true, done);
    };
    api({ send }, false, BROKERS);
  });
}

/** @type {(correlationId: number, key: number, version: number, reader: any) => object} */
function parseClusterV2(_correlationId, _key, _version, reader) {
  reader.readInt32();
  const [errorCode, errorMessage] = [reader.readInt16(), reader.readNullableString(), reader.readInt8()];
  const [clusterId] = [reader.readString(), reader.readInt32()];
  const tags = new Map();
  const broker = () => {
    const [brokerId, host, port] = [reader.readInt32(), reader.readString(), reader.readInt32()];
    const [rack, isFenced] = [reader.readNullableString(), reader.readBoolean()];
    for (let left = reader.readUnsignedVarInt(); left > 0; left -= 1) {
      const tag = reader.readUnsignedVarInt();
      const bytes = Array.from({ length: reader.readUnsignedVarInt() }, () => reader.readUnsignedInt8());
      if (tag === 0) tags.set(brokerId, bytes);
    }
    return { brokerId, host, port, rack, isFenced };
  };
  return { errorCode, errorMessage, clusterId, brokers: reader.readArray(broker, true, false), tags };
}
