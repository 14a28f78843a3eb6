#pragma once

#include <QFrame>

class QPushButton;

namespace halab::app {

class LabController;
class RunPanes;
class WrapLabel;

/// A bar below the panes that says why the lab is paused and has a button to continue. It appears only while the pane
/// with that information is hidden, for example behind a tab on a phone.
class PauseBar : public QFrame {
    Q_OBJECT

public:
    PauseBar(LabController& controller, RunPanes& run, QWidget* page);

private:
    void refresh();
    void onContinueClicked();

    LabController& m_controller;
    RunPanes& m_run;
    WrapLabel* m_reasonLabel;
    QPushButton* m_continueButton;
};

} // namespace halab::app
