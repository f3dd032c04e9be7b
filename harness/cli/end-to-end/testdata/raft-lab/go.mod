module lab

go 1.16
