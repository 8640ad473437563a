"""The commands. Each declares its options, calls the library, and imports its report only when it runs."""
