"""Tests of certificate renewal and CA rotation."""
