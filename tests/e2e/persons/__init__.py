"""Pseudonyms, consents and letters."""
