#pragma once

#include "gui/learn/course/lab_info.h"
#include "host/world.h"
#include "lab/loading/opening.h"

#include <QDialog>

class QCheckBox;

namespace halab::app {

/// Says what a lab from elsewhere starts before it does, and asks whether its nodes may leave it.
class OpeningDialog : public QDialog {
    Q_OBJECT

public:
    OpeningDialog(const LabInfo& lab, const lab::Opening& opening, QWidget* parent = nullptr);

    /// What the student agrees to.
    Reach reach() const;
    /// The lab is to become one of their own.
    bool isKept() const;

private:
    Reach m_wanted;
    QCheckBox* m_leaves = nullptr; ///< null where the lab names nothing outside of it
    QCheckBox* m_keeps = nullptr; ///< null where it is in the list already
};

} // namespace halab::app
