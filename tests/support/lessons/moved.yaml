# For the tests of frames that ask for a former step.
controls/former: sample/timeout
