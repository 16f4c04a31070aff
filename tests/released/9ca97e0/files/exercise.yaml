logs: { A: [1, 1, 2], B: [1, 1], C: [1, 1, 1, 1] }
terms: { A: 3 }
settings: { elections: by-hand }
script: [timeout A, wait 3s, expect leader == A and log(C).kept == 2]
