"""Products and policies."""
