"""The probe's clients, which collect the evidence that the core judges.

They send the requests themselves, because kafka-python's producer and consumer retry and hide which broker failed.

| Module | Job |
|---|---|
| `connection` | One connection to one broker, with deadlines and quotas |
| `session` | Writes a record and reads it back |
| `coordinated` | The same in a transaction, and a consumer group that joins and commits |
| `sampler` | Samples each broker several times a second |
| `tester` | Tests each broker with each feature |
| `offsets`, `commits` | Read the offsets of the applications' topics and groups |
| `inspector` | Reads each broker's configs, and the start and size of its replicas |
"""
