"""The console, phones and other systems."""
