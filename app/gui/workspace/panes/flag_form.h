#pragma once

#include "exercise/step_display.h"

#include <QDialog>

namespace halab::app {

class LabAccess;

/// The form on a node's card for the one flag that a step is about. It leaves the topology visible, unlike the editor.
class FlagForm : public QDialog {
    Q_OBJECT

public:
    /// `button` must have the kind lab::CardButton::Kind::ChangeFlag.
    FlagForm(LabAccess& lab, const lab::CardButton& button);
};

} // namespace halab::app
