"""Text layout for terminals and pipes."""
