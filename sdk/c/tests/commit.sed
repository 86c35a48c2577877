/Never by counting replicas/d
