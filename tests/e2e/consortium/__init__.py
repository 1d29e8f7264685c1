"""Founding, governance, maintenance and upgrades."""
