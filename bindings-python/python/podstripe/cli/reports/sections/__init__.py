"""Tables and paragraphs that reports are built from."""
