"""The tier that puts runs before learners: lessons, lectures, homework and the lab's judge.

`rooms` knows which visitor watches which run. Code that knows about a learner, a class or a mark belongs
here. It may use every tier but `hosts`, so it gets its storage and its clock as arguments.
"""
