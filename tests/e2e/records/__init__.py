"""Access to records, and access logs."""
