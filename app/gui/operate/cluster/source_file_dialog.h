#pragma once

#include "gui/operate/cluster/own_files.h"

#include <QDialog>

namespace halab::app {

/// A read-only view of one of the user's files, with the line at `location` highlighted.
class SourceFileDialog : public QDialog {
    Q_OBJECT

public:
    SourceFileDialog(
        const SourceLocation& location, const std::string& text, const QString& message, QWidget* parent = nullptr);
};

/// Returns the line at `location` and the one before it, with line numbers. Returns an empty string if the location has
/// no line.
QString sourceExcerpt(const OwnFiles& files, const SourceLocation& location);

} // namespace halab::app
