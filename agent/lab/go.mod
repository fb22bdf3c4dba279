module kubepods/lab

go 1.27
