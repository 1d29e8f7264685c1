"""Requests, monitoring, and nodes that fail."""
