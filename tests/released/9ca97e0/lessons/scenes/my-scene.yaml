version: 1
title: A cut-off leader – and a write to it
seed: 4
script: [write x 1, wait 3s, partition A | B C, write x 2 to A, wait 12s, heal, wait 5s]
