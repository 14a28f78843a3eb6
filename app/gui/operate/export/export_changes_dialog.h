#pragma once

// Shows what updating an export would change in its folder. The export page writes only if the user accepts it.

#include <QDialog>

namespace halab::app {

struct ExportFolder;

class ExportChangesDialog : public QDialog {
    Q_OBJECT

public:
    ExportChangesDialog(const ExportFolder& planned, QWidget* parent);
};

} // namespace halab::app
