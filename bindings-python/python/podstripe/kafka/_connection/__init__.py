"""Connects kafka-python to a cluster with the settings of a Java `client.properties` file.

`options` translates the file, with `tls` and `sasl` for its security settings. `bootstrap` opens the connection.
"""
