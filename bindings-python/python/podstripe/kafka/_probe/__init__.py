"""The probe's client: writes a record to each broker and reads it back. The core judges the samples.

It sends the requests itself, because kafka-python's producer and consumer retry and hide which broker failed. `session`
is one connection to one broker, and `sampler` runs a session per broker in a background thread.
"""
