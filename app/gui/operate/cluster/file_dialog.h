#pragma once

#include "gui/operate/cluster/own_files.h"

#include <QDialog>

namespace halab::app {

/// A read-only view of one of the user's files, with the line at `location` highlighted.
class FileDialog : public QDialog {
    Q_OBJECT

public:
    FileDialog(const deploy::Place& place, const std::string& text, const QString& about, QWidget* parent = nullptr);
};

/// Returns the line at `location` and the one before it, with line numbers. Returns an empty string if the location has
/// no line.
QString excerptOf(const OwnFiles& files, const deploy::Place& place);

} // namespace halab::app
