import { isBytes, isMissing, viewed, withDrawn, withFields, withRuleOnly } from "./fields.js";

const encoder = new TextEncoder();

/** A number of the 31 bits that Kafka looks at. */
const drawn = () => Math.trunc(Math.random() * 2 ** 31);

/** A lone surrogate is no text: what is read of it is another key. */
const isKey = (key) => (typeof key === "string" ? key.isWellFormed() : isMissing(key) || isBytes(key));
const encoded = (key) => (typeof key === "string" ? encoder.encode(key) : viewed(key));

/** Stands for the size of a record that is not known, so that the next one goes to another partition. */
const ENDS_BATCH = 2 ** 31 - 1;
function sizeOf(value) {
  if (isMissing(value)) return 0;
  return typeof value === "string" || isBytes(value) ? viewed(value).length : ENDS_BATCH;
}

const isLed = ({ leader }) => leader >= 0;

/**
 * Producers' partitioners. They are asked for each record, so a key of the right type is passed directly.
 *
 * @param {(options: unknown, run: Function) => any} enter calls `run` with the engine and the converted options
 */
export function partitionersOf(enter) {
  const made = (producer) => enter(producer, ({ Partitioner }, ...options) => new Partitioner(...options));
  const checked = (own, record) => enter(withDrawn(record, "random", drawn), (_, ...options) => own.next(...options));
  const next = (own, key, size, available) =>
    isKey(key) ? own.partition(encoded(key) ?? undefined, size, drawn(), available) : checked(own, { key });

  /** For each record of a client: its topic's partitioner, made anew when the topic has more partitions. */
  const plugin = (given, clientHash) => {
    const producer = withFields(withRuleOnly(given), { clientHash });
    const topics = new Map();
    // What is wrong is said now, and not with the first record.
    made(withFields(producer, { partitions: 1 }));
    return (topic, partitions, key, value) => {
      let known = topics.get(topic);
      if (known?.partitions !== partitions.length) {
        const own = made(withFields(producer, { topic, partitions: partitions.length }));
        known = { partitions: partitions.length, own };
        topics.set(topic, known);
      }
      // As the client sends it.
      if (!isMissing(key)) return next(known.own, encoded(key), 0);
      // kafkajs names their ids, and @platformatic/kafka has them in order.
      const available = partitions.flatMap((one, at) => (isLed(one) ? [one.partitionId ?? at] : []));
      return next(known.own, key, sizeOf(value), Int32Array.from(available));
    };
  };

  return {
    partitioner(producer) {
      const own = made(producer);
      return {
        partition: (key, options) =>
          options === undefined ? next(own, key, ENDS_BATCH) : checked(own, withFields(options, { key })),
      };
    },
    createPartitioner(producer) {
      const next = plugin(producer, "murmur2");
      return () =>
        ({ topic, partitionMetadata, message }) =>
          message.partition ?? next(topic, partitionMetadata, message.key, message.value);
    },
    canaryPartitioner(producer) {
      const next = plugin(producer, "murmur2-unsigned");
      // The client discards all metadata after a leader change, and fetches a topic again only after this has returned.
      const earlier = new Map();
      let latest = new Map();
      return ({ topic, value }, key, { metadata }) => {
        if (metadata && metadata.topics !== latest) {
          for (const [name, described] of latest) earlier.set(name, described);
          latest = metadata.topics;
        }
        return next(topic, (latest.get(topic) ?? earlier.get(topic))?.partitions ?? [], key, value);
      };
    },
  };
}
