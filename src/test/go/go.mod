module nodes

go 1.21
