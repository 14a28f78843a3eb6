#pragma once

#include <QObject>

namespace halab::app {

class ClusterPanel;
class LabController;

/// Makes the patch from the edited design to the files that it was opened from, and opens its dialog.
class FilePatching : public QObject {
    Q_OBJECT
public:
    FilePatching(LabController& controller, ClusterPanel& panel);

    void start();

Q_SIGNALS:
    void statusMessage(const QString& message);

private:
    LabController& m_controller;
    ClusterPanel& m_panel;
};

} // namespace halab::app
