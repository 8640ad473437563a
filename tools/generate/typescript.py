"""Generates the TypeScript request and result types, and the export lists of the npm packages."""

from __future__ import annotations

import json
import re
import textwrap
import tomllib
from pathlib import Path

from declared import SETTINGS, Field, by_position, item_forms, leading_ids, methods, requests
from schemas import MARK, ROOT, Core, Schema, literals, map_values, run, target, variants

BIN = ROOT / "tools/npm/node_modules/.bin"
RELEASED = tomllib.loads(Path(__file__).with_name("typescript.toml").read_text(encoding="utf-8"))
BUILT_IN = {"Int32Array", "Omit", "Partial", "Readonly", "ReadonlyMap", "Record", "Uint8Array"}
NOT_CALLS = ["load", "placeJson", "placeFlat", "partitioner", "createPartitioner", "canaryPartitioner"]


def files(core: Core) -> dict[str, str]:
    """Returns the generated files, by path."""
    kinds = {name: "data" if target(result) else "text" for name, result in core.calls.items()}
    exports = f"export const {{ {', '.join([*core.calls, *NOT_CALLS])} }} = api;"
    positional = {call: [each.name for each in by_position(fields)] for call, fields in methods(core).items()}
    selectors = [call for call, fields in methods(core).items() if leading_ids(fields)]
    reads = {name: core.reads[name] for name in ("PARTS", "TOPIC_CONFIGS", "BROKER_CONFIGS", "PROBES")}
    reads["CREATE_PARTS"] = [part for parts in core.reads["READS"]["createStep"].values() for part in parts]
    texts = {
        "bindings-wasm/requests.d.ts": _requests(core),
        "bindings-wasm/js/methods.js": "/** The methods of a cluster, with the fields that each takes by position. */\n"
        f"export const METHODS = {json.dumps(positional)};\n\n"
        "/** The methods that select brokers, and may take their ids first. */\n"
        f"export const SELECTORS = {json.dumps(selectors)};\n\n"
        "/** By call, the lists for which one item can stand, and the form of that item. */\n"
        f"export const ITEM_FORMS = {json.dumps(item_forms(core))};",
        "bindings-wasm/js/kafka/reads.js": "// @ts-check\n// What to read from a live cluster.\n"
        + "".join(f"export const {name} = /** @type {{const}} */ ({json.dumps(it)});" for name, it in reads.items()),
        "bindings-wasm/results.d.ts": _declarations(core),
        "bindings-wasm/js/calls.js": f"export const CALLS = {json.dumps(kinds)};",
        "bindings-wasm/js/exports.js": f'import {{ api }} from "./whole.js";\n\n{exports}',
        "bindings-node/js/exports.js": f'import {{ api }} from "./engine.js";\n\n{exports}',
        **_worker([*core.calls, *(name for name in NOT_CALLS if "partitioner" not in name.lower())]),
    }
    prettier = (BIN / "prettier", "--config", "tools/npm/prettier.json", "--stdin-filepath")
    return {path: run(*prettier, path, text=f"// {MARK}\n\n{text}") for path, text in texts.items()}


def _worker(functions: list[str]) -> dict[str, str]:
    """Returns the entries of `podstripe/worker` and their declarations."""
    shared = "init, engine, PlacementError"
    exports = f"export const {{ {shared}, {', '.join(functions)} }} = api;\nexport default init;"
    declarations = [
        'import type { FunctionOf } from "./types.js";\n',
        'export type * from "podstripe";',
        f'export {{ default, {shared} }} from "podstripe";',
        'export type { CallOptions, Cluster } from "./types.js";\n',
        *(f'export const {name}: FunctionOf<"{name}">;' for name in functions),
    ]
    return {
        "bindings-wasm/js/worker/index.js": f'// @ts-check\nimport {{ api }} from "./browser-host.js";\n\n{exports}',
        "bindings-wasm/js/worker/node.js": f'// @ts-check\nimport {{ api }} from "./node-host.js";\n\n{exports}',
        "bindings-wasm/js/worker/index.d.ts": "\n".join(declarations),
    }


def _requests(core: Core) -> str:
    """Returns the interfaces of the requests, and imports the types that they use."""

    def member(field: Field) -> str:
        doc = field.doc.replace("Deprecated: use", "@deprecated Use")
        kind = f": {field.typescript}" if field.is_required else f"?: {field.typescript} | null"
        lines = textwrap.wrap(doc, 111)
        return (
            f"/** {doc} */" if len(lines) == 1 else "\n * ".join(["/**", *lines]) + "\n */"
        ) + f"\n{field.name}{kind};\n"

    calls, text = requests(core), ""
    for name, interface in SETTINGS["interfaces"].items():
        fields = [each for each in calls[interface["call"]] if each.name in interface.get("only", [each.name])]
        members = "".join(member(each) for each in fields if each.name not in interface.get("omit", ()))
        text += f"\nexport interface {name} {{\n{members}}}\n"
    types = " ".join(re.sub(r"/\*.*?\*/", "", kinds[0]) for kinds in SETTINGS["kinds"].values())
    used = {name for name in re.findall(r"\b[A-Z]\w+", types) if re.search(rf"[ <(]{name}\b", text)}
    lists = " | ".join(sorted({f'"{name}"' for fields in item_forms(core).values() for name in fields}))
    text += "\n/** The options of `load` and of methods that also take one item. */\n"
    text += f"export type ListOption = {lists};\n"
    return f'import type {{ {", ".join(sorted(used - BUILT_IN))} }} from "./index.js";\n{text}'


def _declarations(core: Core) -> str:
    """Rewrites the schema to the released names and shapes, and passes it to json-schema-to-typescript."""
    named: dict[str, Schema] = dict(RELEASED["extra"])

    def definition(name: str) -> Schema:
        node = core.types[name]
        if "properties" not in node:
            return {"enum": [*literals(node), "NOT_INITIALISED"]} if name == "ErrorCode" else convert(node)
        fields = {key: convert(each) | {"description": each["description"]} for key, each in node["properties"].items()}
        required = set(node.get("required", ()))
        for declared, kind in RELEASED["fields"].get(name, {}).items():
            key = declared.removesuffix("?")
            fields[key] = {"description": fields.get(key, {}).get("description"), "tsType": kind}
            if key != declared:
                required.discard(key)
            if not kind:
                del fields[key]
        return {"type": "object", "properties": fields, "required": sorted(required & fields.keys())}

    def convert(node: Schema) -> Schema:
        if name := target(node):
            if name in RELEASED["anonymous"]:
                return definition(name)
            return {"tsType": RELEASED["names"].get(name, name)}
        if len(members := variants(node)) > 1:
            return {"anyOf": [convert(member) for member in members]}
        if values := map_values(node):
            return {"tsType": f"Record<string, {simple(convert(values))}>"}
        if "items" in node:
            return {"type": "array", "items": convert(node["items"])}
        if constants := [node["const"]] if "const" in node else literals(node):
            return {"enum": constants}
        return {"tsType": node["type"].replace("integer", "number")}

    def simple(node: Schema) -> str:
        return f"{simple(node['items'])}[]" if "items" in node else str(node["tsType"])

    for name, node in core.types.items():
        if name not in RELEASED["anonymous"]:
            named[RELEASED["names"].get(name, name)] = definition(name) | {"description": node["description"]}
    root = {
        "title": "Results",
        "description": "The result of each call, by name.",
        "type": "object",
        "properties": {name: convert(result) for name, result in core.calls.items()},
        "required": list(core.calls),
        "$defs": named,
    }
    options = ("--unreachableDefinitions", "--no-additionalProperties", "--no-format", "--bannerComment=")
    text = run(BIN / "json2ts", *options, text=json.dumps(root))
    # Descriptions are one line. The tool appends a note on where each type is referenced.
    return re.sub(r"/\*\*\n \* ([^\n]*).*?\*/", r"/** \1 */", text, flags=re.S)
