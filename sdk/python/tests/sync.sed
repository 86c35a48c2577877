/^        self.disk.sync()$/d
