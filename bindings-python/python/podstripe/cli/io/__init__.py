"""Reads files, settings and live clusters, and writes output files."""
