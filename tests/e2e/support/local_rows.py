"""The rows of a stopped node's local store, through the C interface of RocksDB. Values stay encrypted."""

import contextlib
import ctypes
import ctypes.util

from support.network import check


class Rows:
    def __init__(self, directory):
        self.library = ctypes.CDLL(ctypes.util.find_library("rocksdb"))
        self.database = self.call("open", self.call("options_create"), str(directory).encode(), can_fail=True)
        self.writing = self.call("writeoptions_create")

    def call(self, name, *arguments, can_fail=False):
        function, error = getattr(self.library, f"rocksdb_{name}"), ctypes.c_char_p()
        function.restype = ctypes.c_void_p
        result = function(*arguments, *([ctypes.byref(error)] if can_fail else []))
        check(error.value is None, error.value)
        return ctypes.c_void_p(result)

    def keys(self, *tables):
        """Each begins with the number of its table."""
        out, size = set(), ctypes.c_size_t()
        row = self.call("create_iterator", self.database, self.call("readoptions_create"))
        self.call("iter_seek_to_first", row)
        while (self.call("iter_valid", row).value or 0) & 0xFF:
            key = self.call("iter_key", row, ctypes.byref(size))
            out.add(ctypes.string_at(key, size.value))
            self.call("iter_next", row)
        self.call("iter_destroy", row)
        return {key for key in out if key[0] in tables}

    def put(self, key, value):
        self.call("put", self.database, self.writing, key, ctypes.c_size_t(len(key)), value, ctypes.c_size_t(len(value)), can_fail=True)

    def delete(self, key):
        self.call("delete", self.database, self.writing, key, ctypes.c_size_t(len(key)), can_fail=True)


@contextlib.contextmanager
def of_node(net, node):
    """Stops the node, and starts it again afterwards."""
    net.kill(node)
    rows = Rows(net.data(node) / "local")
    try:
        yield rows
    finally:
        rows.call("close", rows.database)
    net.start(node)
