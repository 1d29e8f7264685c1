"""What the tests share: networks of real nodes, their clock, made-up stays, and other systems."""
