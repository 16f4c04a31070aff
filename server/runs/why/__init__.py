"""*Why?*: names what an outcome needed, and proves it by playing the run again without that."""
