"""How Python spells the advice in the tables that all engines share."""

PHRASES = {
    "place it with allowProtectedGrowth": "place it with allow_protected_growth=True",
    "Set bytesOnly to": "Set bytes_only=True to",
    "set partial to": "set partial=True to",
    "set exempt.internal if": "set exempt=Exemptions(internal=True) if",
    "Set rackAware to false": "Set rack_aware=False",
    "voters: [1, 2, 3] in load, or []": "voters=[1, 2, 3] in load, or voters=[]",
    "with replicationFactor": "with replication_factor",
    "balanceLeaders cannot": "balance_leaders cannot",
    "run balanceLeaders first": "run balance_leaders first",
    "changeReplicationFactor cannot": "change_replication_factor cannot",
    "podstripe apply --clear-throttles": "podstripe.kafka.apply(..., clear_throttles=True)",
    "podstripe apply --cancel": "podstripe.kafka.apply(..., cancel=True)",
    "podstripe publish --retiring": "podstripe.kafka.publish with retiring",
}


def in_python(message: str) -> str:
    for shared, own in PHRASES.items():
        message = message.replace(shared, own)
    return message
