#pragma once

#include <string>

class QPlainTextEdit;
class QWidget;

namespace halab::app {

/// Returns a read-only view of a unified diff, with its added and removed lines coloured.
QPlainTextEdit* makeDiffView(const std::string& diff, QWidget* parent);

} // namespace halab::app
