#pragma once

#include "gui/operate/cluster/own_files.h"

#include <QDialog>

namespace halab::app {

/// One of the user's files as it was read, with the line that is meant.
class FileDialog : public QDialog {
    Q_OBJECT

public:
    FileDialog(const deploy::Place& place, const std::string& text, const QString& about, QWidget* parent = nullptr);
};

/// The line of a place and the one before it, with their numbers; empty for a file as a whole.
QString excerptOf(const OwnFiles& files, const deploy::Place& place);

} // namespace halab::app
