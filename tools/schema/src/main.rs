//! Prints the schemas of all results and of the snapshot, the code tables and the fields of requests, as JSON for `tools/generate`.

use podstripe::{ErrorCode, analysis::FindingCode, api, value::NUMBER_FIELDS};
use schemars::generate::SchemaSettings;
use serde_json::{Value, json};

fn main() {
    let mut generator = SchemaSettings::draft2020_12().for_serialize().into_generator();
    let calls: Value = api::result_schemas(&mut generator).into_iter().collect();
    let severities: Value =
        FindingCode::ALL.iter().map(|code| (code.name(), json!(code.severities()))).collect();
    let numbers: Value = ErrorCode::ALL.iter().map(|code| (code.name(), code.kafka_number())).collect();
    let types = generator.take_definitions(true);
    let requests: Value =
        api::request_fields().into_iter().map(|(call, fields)| (call, json!(fields))).collect();
    let all = json!({"calls": calls, "types": types, "severities": severities, "kafkaCodes": numbers, "requests": requests, "numbers": NUMBER_FIELDS, "reads": api::reads()});
    println!("{all}");
}
