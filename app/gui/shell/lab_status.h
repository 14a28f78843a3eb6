#pragma once

#include "exercise/snapshot.h"

#include <QFrame>

namespace halab::app {

class ElidedLabel;

/// The lab's status bar. It shows how many nodes are running, and which real external services the lab only imitates.
/// Hidden in small windows.
class LabStatus : public QFrame {
    Q_OBJECT

public:
    explicit LabStatus(QWidget* parent);

    void showSnapshot(const lab::Snapshot& snapshot);
    /// Shows "starting…" for a new lab.
    void begin();
    /// Shows `text` instead of the node counts while those are unavailable.
    void showMessage(const QString& text);

private:
    ElidedLabel *m_countsLabel, *m_mocksLabel;
};

} // namespace halab::app
