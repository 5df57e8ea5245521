#!/bin/sh
# The member stays in the cluster.
