"""Presentation models that the console and the commands share: tables, charts, trees and formatted values."""
