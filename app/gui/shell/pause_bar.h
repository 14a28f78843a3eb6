#pragma once

#include <QFrame>

class QPushButton;

namespace halab::app {

class LabController;
class RunPanes;
class WrapLabel;

/// A bar below the panes that says why the lab is paused and has a button to continue. The bar appears only if no
/// visible pane explains the pause, for example on a phone, where panes are behind tabs.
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
