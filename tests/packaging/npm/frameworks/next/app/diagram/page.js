// A server component around the READMEs' examples, which next.test.mjs writes into this folder.
import { place } from "podstripe";

import { request } from "../../example.mjs";
import { Assignment } from "./podstripe.jsx";
import { Placement } from "./podstripe-elements.jsx";

export default function Page() {
  const topics = place(request).topics.map(({ name, replicas }) => ({
    name,
    partitions: replicas.map((ids, partition) => ({ partition, replicas: ids, leader: ids[0], isr: ids })),
  }));
  return (
    <>
      <Placement brokers={request.brokers} topics={topics} />
      <Assignment request={request} />
    </>
  );
}
