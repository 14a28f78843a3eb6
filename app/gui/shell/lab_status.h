#pragma once

#include "exercise/snapshot.h"

#include <QFrame>

namespace halab::app {

class ElidedLabel;

/// The line at the foot of a lab: how many nodes run, and who is no real service. A small window has none.
class LabStatus : public QFrame {
    Q_OBJECT

public:
    explicit LabStatus(QWidget* parent);

    void showSnapshot(const lab::Snapshot& snapshot);
    /// A lab starts.
    void begin();
    /// In the place of the counts, while they cannot be had.
    void say(const QString& text);
    void setSmall(bool isSmall) { setVisible(!isSmall); }

private:
    ElidedLabel *m_counts, *m_played;
};

} // namespace halab::app
