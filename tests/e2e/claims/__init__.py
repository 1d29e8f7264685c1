"""From a bill to its payment."""
