#pragma once

#include "gui/learn/course/lab_info.h"
#include "host/world.h"
#include "lab/loading/lab_footprint.h"

#include <QDialog>

class QCheckBox;

namespace halab::app {

/// A confirmation dialog shown before an external lab runs. It lists what the lab will start, and asks whether the
/// lab's nodes may connect to addresses outside the lab.
class LabConsentDialog : public QDialog {
    Q_OBJECT

public:
    LabConsentDialog(const LabInfo& lab, const lab::LabFootprint& opening, QWidget* parent = nullptr);

    /// Returns the network access that the student has granted.
    Reach reach() const;
    /// Returns true if the student chose to add a copy of the opened lab to their own labs.
    bool shouldImport() const;

private:
    Reach m_requestedReach;
    /// The check box that allows connections to addresses outside the lab. nullptr if the lab uses no such addresses,
    /// or the platform has no sockets.
    QCheckBox* m_allowOutsideCheckBox = nullptr;
    /// The "Add a copy to my own labs" check box. nullptr if the lab is already in the lab list, or is a cluster rather
    /// than an exercise.
    QCheckBox* m_importCheckBox = nullptr;
};

} // namespace halab::app
