// @ts-check
import { isUtf8 } from "node:buffer";
import { ClusterError } from "./error.js";

/** Longer keys and values are cut. That is above the core's limit, so it still reports them as too large. */
const KEPT_BYTES = 1 << 19;
const MAX_BYTES = 16 << 20;
const MAX_KEYS = 10_000;

/** The latest record of each key in the rule topic. */
export class RuleLog {
  /** @type {Map<string, { offset: bigint, key: string, value: string }>} */
  #records = new Map();
  #size = 0;
  /** The next offset to read. */
  end = 0n;

  /**
   * Adds the next record, unless it has been read already.
   *
   * @param {bigint} offset
   * @param {Buffer | null} keyBytes
   * @param {Buffer | null} valueBytes
   */
  add(offset, keyBytes, valueBytes) {
    if (offset < this.end) return;
    const key = keyBytes ? textOf(keyBytes) : "";
    const replaced = this.#records.get(key);
    if (replaced) this.#size -= key.length + replaced.value.length;
    this.#records.delete(key);
    if (valueBytes) {
      const value = textOf(valueBytes);
      this.#records.set(key, { offset, key, value });
      this.#size += key.length + value.length;
    }
    if (this.#size > MAX_BYTES || this.#records.size > MAX_KEYS) {
      const limits = `${MAX_KEYS} keys or ${MAX_BYTES >> 20} MiB`;
      throw new ClusterError("KAFKA_ERROR", `it holds over ${limits}; delete it, and publish again`);
    }
    this.end = offset + 1n;
  }

  /**
   * Skips offsets that hold no record.
   *
   * @param {bigint} offset
   */
  skipTo(offset) {
    if (offset > this.end) this.end = offset;
  }

  asRequest() {
    return { records: [...this.#records.values()], end: this.end };
  }
}

/**
 * Bytes that are not UTF-8 become a text that is not JSON, so the core rejects them.
 *
 * @param {Buffer} bytes
 */
function textOf(bytes) {
  const kept = bytes.subarray(0, KEPT_BYTES);
  return isUtf8(bytes) ? kept.toString() : `\\x${kept.toString("hex")}`;
}
